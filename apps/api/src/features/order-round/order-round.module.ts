import { Module } from '@nestjs/common';
import { directory, orderRounds } from '@jointly/read-models';
import { byIds, RegisterEntities } from '../../core/queries/register-entities';
import { RegisterKind } from '../joint-actions/kinds';
import { agreementsShownTo, priceListsShownTo } from './agreement.queries';
import { roundKind } from './kind';
import { roundMutations } from './round.mutations';
import { roundsShownTo } from './round.queries';
import { priceListColumns } from './price-list-columns';
import { roundResolvers } from './round.resolver';

/** Members order many articles from a supplier's price list, again and again. */
@Module({ providers: [...roundMutations, ...roundResolvers, priceListColumns] })
@RegisterKind(roundKind)
@RegisterEntities(
  { type: 'PriceList', idPrefix: 'priceList', query: byIds([orderRounds], priceListsShownTo) },
  { type: 'SupplyAgreement', idPrefix: 'agreement', query: byIds([orderRounds], agreementsShownTo) },
  { type: 'OrderRound', idPrefix: 'round', query: byIds([orderRounds, directory], roundsShownTo) },
)
export class OrderRoundModule {}
