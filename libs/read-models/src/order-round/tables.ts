// The database tables of the read model of order rounds.
import { documents, type Writers } from '@jointly/projections';
import type {
  AnswerDocument,
  HandOutDocument,
  OrderRoundDocument,
  PriceListDocument,
  SupplyAgreementDocument,
} from './documents';

export const tables = {
  priceLists: documents<PriceListDocument, 'since' | 'supplier'>({
    columns: { since: 'since', supplier: 'supplierId' },
    indexes: [['association', 'since']],
  }),
  agreements: documents<SupplyAgreementDocument, 'since' | 'code'>({
    columns: { since: 'since', code: 'code' },
    indexes: [['association', 'since']],
  }),
  rounds: documents<OrderRoundDocument, 'since' | 'agreement' | 'phase' | 'work'>({
    columns: { since: 'since', agreement: 'agreementId', phase: 'phase', work: 'work' },
    indexes: [
      ['association', 'since'],
      ['association', 'agreement', 'since'],
      ['association', 'phase', 'since'],
      ['association', 'work', 'since'],
    ],
  }),
  answers: documents<AnswerDocument, 'since' | 'enterprise' | 'agreement' | 'status'>({
    columns: { since: 'since', enterprise: 'enterpriseId', agreement: 'agreementId', status: 'status' },
    indexes: [['association', 'enterprise', 'since']],
  }),
  handOuts: documents<HandOutDocument, 'since' | 'enterprise'>({
    columns: { since: 'since', enterprise: 'enterpriseId' },
    indexes: [['association', 'enterprise', 'since']],
  }),
};

export type RoundTables = Writers<typeof tables>;
