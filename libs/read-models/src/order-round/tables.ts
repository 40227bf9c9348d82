// The database tables of the read model of order rounds. The first argument of `listed` maps each column to a field of
// the document, or to a function of it. The second argument has the columns that lists filter by, and each gets an
// index.
import { bookOf, type RoundExtra } from '@jointly/domain';
import { documents, type Writers } from '@jointly/projections';
import { listed } from '../documents';
import type {
  AnswerDocument,
  DepositsDocument,
  HandOutDocument,
  OrderRoundDocument,
  PlaceChoicesDocument,
  PriceListDocument,
  SupplyAgreementDocument,
} from './documents';

/** Returns whose accounts a document belongs to: a consortium's, or the association's own. The id shows that. */
const book = ({ id }: { readonly id: string }): string => bookOf(id);

export const tables = {
  priceLists: listed<PriceListDocument, 'supplier' | 'book'>({ supplier: 'supplierId', book }),
  agreements: listed<SupplyAgreementDocument, 'code' | 'book'>({ code: 'code', book }),
  rounds: listed<OrderRoundDocument, 'agreement' | 'phase' | 'work' | 'cluster'>(
    { agreement: 'agreementId', phase: 'phase', work: 'work', cluster: 'clusterId' },
    [[], ['agreement'], ['phase'], ['work'], ['cluster']],
  ),
  answers: listed<AnswerDocument, 'enterprise' | 'agreement' | 'status'>(
    { enterprise: 'enterpriseId', agreement: 'agreementId', status: 'status' },
    [['enterprise']],
  ),
  deposits: listed<DepositsDocument, 'enterprise'>({ enterprise: 'enterpriseId' }, [['enterprise']]),
  /** The extras of each round that has any, by the round's id. Later rounds offer them again. */
  extras: documents<{ readonly extras: readonly RoundExtra[] }>(),
  placeChoices: listed<PlaceChoicesDocument>(),
  /**
   * The last time that a member was asked to confirm goods in a round. The round's state says whether that is still
   * open.
   */
  askedTakings: listed<HandOutDocument, 'enterprise'>({ enterprise: 'enterpriseId' }, [['enterprise']]),
  handOuts: listed<HandOutDocument, 'enterprise'>({ enterprise: 'enterpriseId' }, [['enterprise']]),
};

export type RoundTables = Writers<typeof tables>;
