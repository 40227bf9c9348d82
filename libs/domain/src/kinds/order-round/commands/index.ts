export {
  AcceptRoundFigures,
  AnswerRoundTaking,
  RecordRoundExtra,
  SkipRoundOrder,
  WithdrawRoundTaking,
} from '../extras';
export * from './basket';
export * from './bill';
export * from './compare-again';
export * from './confirm-hand-outs';
export * from './correct-basket';
export * from './deciding-invoices';
export * from './empties';
export * from './goods';
export * from './hand-out';
export * from './invoice';
export * from './move-basket';
export * from './newer-prices';
export * from './open';
export * from './order';
export * from './phone-order';
export * from './places';
