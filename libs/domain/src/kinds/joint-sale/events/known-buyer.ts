// Events of a sale to a known buyer, which is opened with the buyer's and the traders' prices.
import { defineEvent, optional, personal } from '@jointly/kernel';
import { enterpriseIdSchema, idSchema, listSchema, personIdSchema, reasonSchema } from '../../../framework/schemas';
import { evidenceAbout } from '../../../parts/evidence';
import { gatePriceFields, lacksProof } from './contract';
import { saleIdField } from './terms';

export const GatePricesStated = defineEvent(
  'GatePricesStated',
  'A coordinator who knew the buyer’s prices stated what traders pay at the gate. Another person has to check them.',
  { ...saleIdField, ...gatePriceFields, evidence: optional(evidenceAbout('saleId')), lacksProof },
);

export const SalePromisesEnded = defineEvent(
  'SalePromisesEnded',
  'The deadline for promises passed. If members have promised goods, the next event proposes the contract.',
  saleIdField,
);

export const SalePriceCheckAsked = defineEvent(
  'SalePriceCheckAsked',
  'A person who sells nothing is asked to check the prices. The sale goes on, and its gain is an estimate until then.',
  { ...saleIdField, checkId: idSchema, statedBy: personIdSchema },
);

export const SalePricesChecked = defineEvent(
  'SalePricesChecked',
  'A person who sells nothing compared the buyer’s and the traders’ prices with their papers, and approved them.',
  { ...saleIdField, checkId: optional(idSchema, 'Absent if they were checked with the contract.') },
);

export const SalePricesRejected = defineEvent(
  'SalePricesRejected',
  'The prices that waited for a check were rejected or withdrawn. The contract stays, and the gain is an estimate.',
  { ...saleIdField, checkId: idSchema, reason: personal(reasonSchema, 'saleId') },
);

export const SaleWeighingClosed = defineEvent(
  'SaleWeighingClosed',
  'The last goods were weighed. Missing goods count only against the listed members, for which a weight was stated.',
  { ...saleIdField, enterpriseIds: listSchema(enterpriseIdSchema, 500) },
);
