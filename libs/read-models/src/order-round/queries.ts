import { OrderedMap } from 'immutable';
import type { RoundExtra } from '@jointly/domain';
import type { Page, PageRequest } from '../paging';
import type { Reader } from '../reader';
import type {
  AnswerDocument,
  DepositsDocument,
  HandOutDocument,
  OrderRoundDocument,
  PlaceChoicesDocument,
  PriceListDocument,
  SupplyAgreementDocument,
} from './documents';
import type { orderRounds } from './projection';

type Filter<Column extends string> = { readonly [Name in Column]?: string | readonly string[] | undefined };

/** Queries on price lists, supply agreements and order rounds. Pages have the newest entry first. */
export class OrderRoundQueries {
  constructor(private readonly reader: Reader<typeof orderRounds>) {}

  priceLists(page: PageRequest, filter: Filter<'supplier' | 'book'>): Promise<Page<PriceListDocument>> {
    return this.reader.newestFirst('priceLists', page, filter);
  }

  priceListsById(ids: readonly string[]): Promise<PriceListDocument[]> {
    return this.reader.byIds('priceLists', ids);
  }

  agreements(page: PageRequest, filter: Filter<'book'> = {}): Promise<Page<SupplyAgreementDocument>> {
    return this.reader.newestFirst('agreements', page, filter);
  }

  agreementsWithCode(code: string, book: string): Promise<SupplyAgreementDocument[]> {
    return this.reader.find('agreements', { code, book });
  }

  agreementsById(ids: readonly string[]): Promise<SupplyAgreementDocument[]> {
    return this.reader.byIds('agreements', ids);
  }

  rounds(
    page: PageRequest,
    filter: Filter<'agreement' | 'phase' | 'work' | 'cluster'> = {},
  ): Promise<Page<OrderRoundDocument>> {
    return this.reader.newestFirst('rounds', page, filter);
  }

  roundsById(ids: readonly string[]): Promise<OrderRoundDocument[]> {
    return this.reader.byIds('rounds', ids);
  }

  /** Returns a round's extras by their codes, as the round's state has them. */
  async extras(roundId: string): Promise<OrderedMap<string, RoundExtra>> {
    const [round] = await this.reader.byIds('extras', [roundId]);
    return OrderedMap(round?.extras.map((extra): [string, RoundExtra] => [extra.code, extra]));
  }

  /** Returns a member's answers, beginning with the newest round. */
  memberAnswers(
    enterprise: string,
    page: PageRequest,
    filter: Filter<'agreement' | 'status'> = {},
  ): Promise<Page<AnswerDocument>> {
    return this.reader.newestFirst('answers', page, { enterprise, ...filter });
  }

  memberDeposits(enterprise: string): Promise<DepositsDocument[]> {
    return this.reader.find('deposits', { enterprise });
  }

  memberHandOuts(enterprise: string, page: PageRequest): Promise<Page<HandOutDocument>> {
    return this.reader.newestFirst('handOuts', page, { enterprise });
  }

  /** Returns the place that each member chose last, by the member's id. The round may have dropped that place since. */
  async placeChoices(roundId: string): Promise<PlaceChoicesDocument['members']> {
    const [choices] = await this.reader.byIds('placeChoices', [roundId]);
    return choices?.members ?? {};
  }

  /**
   * Returns the rounds in which a member was asked to confirm goods that it took, each with the time of the last
   * request.
   */
  memberAskedTakings(enterprise: string, page: PageRequest): Promise<Page<HandOutDocument>> {
    return this.reader.newestFirst('askedTakings', page, { enterprise });
  }

  roundAnswers(roundId: string, enterprises: readonly string[]): Promise<AnswerDocument[]> {
    const ids = enterprises.map((enterprise) => [roundId, enterprise]);
    return this.reader.byIds('answers', ids);
  }
}
