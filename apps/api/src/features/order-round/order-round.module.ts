import { Module } from '@nestjs/common';
import { orderRound, supplyAgreement } from '@jointly/domain';
import { directory, orderRounds, orderRoundShape, priceListShape, supplyAgreementShape } from '@jointly/read-models';
import { RegisterCommands } from '../../core/commands/register-commands';
import { JointAction } from '../../core/graphql/types/interfaces';
import { entityQuery } from '../../core/entities/entity-registry';
import { collectFields } from '../../core/fields/define-field';
import { RegisterEntities } from '../../core/entities/register-entities';
import { RegisterKind } from '../joint-actions/kinds';
import * as agreementFields from './agreement.fields';
import { agreementsShownTo, priceListsShownTo } from './agreement.fields';
import * as basketFields from './basket.fields';
import * as billingFields from './billing.fields';
import * as comparisonFields from './comparison.fields';
import * as confirmationFields from './confirmation.fields';
import * as extrasFields from './extras.fields';
import * as figuresFields from './figures.fields';
import * as takingsFields from './takings.fields';
import { roundKind } from './kind';
import * as listChangesFields from './list-changes.fields';
import * as nextRoundFields from './next-round.fields';
import * as newerPricesFields from './newer-prices.fields';
import * as nextStepFields from './next-step.fields';
import * as orderFields from './order.fields';
import * as papersFields from './papers.fields';
import * as openBasketsFields from './open-baskets.fields';
import * as pickupFields from './pickup.fields';
import * as placesFields from './places.fields';
import * as rhythmFields from './rhythm.fields';
import { agreementReturns, returns, roundMutations } from './round.mutations';
import * as roundFields from './round.fields';
import { roundsShownTo } from './round.fields';
import * as knownArticlesFields from './price-import/known-articles.fields';
import * as priceListColumnsFields from './price-import/price-list-columns.fields';
import { PapersModule } from '../papers/papers.module';

/** Members order many articles from a supplier's price list, again and again. */
@Module({
  imports: [PapersModule],
  providers: [
    ...roundMutations,
    ...collectFields(
      agreementFields,
      basketFields,
      openBasketsFields,
      pickupFields,
      billingFields,
      comparisonFields,
      confirmationFields,
      knownArticlesFields,
      extrasFields,
      figuresFields,
      takingsFields,
      listChangesFields,
      nextRoundFields,
      newerPricesFields,
      nextStepFields,
      orderFields,
      papersFields,
      placesFields,
      priceListColumnsFields,
      rhythmFields,
      roundFields,
    ),
  ],
})
@RegisterCommands(supplyAgreement, agreementReturns)
@RegisterCommands(orderRound, returns)
@RegisterKind(roundKind)
@RegisterEntities(
  {
    shape: priceListShape,
    idPrefix: 'priceList',
    query: entityQuery([orderRounds], priceListsShownTo),
    description: 'One price list, for officers.',
  },
  {
    shape: supplyAgreementShape,
    idPrefix: 'agreement',
    query: entityQuery([orderRounds], agreementsShownTo),
    description: 'One supply agreement, for officers.',
  },
  {
    shape: orderRoundShape,
    is: JointAction,
    idPrefix: 'round',
    query: entityQuery([orderRounds, directory], roundsShownTo),
    description: 'The order round with this id. Null if there is none that the viewer may see.',
  },
)
export class OrderRoundModule {}
