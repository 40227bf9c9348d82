export { IssuePaymentRecord, ShowPaymentRecord } from './commands';
export { computeAccountFigures } from './figures';
export { paymentFiguresSchema, type PaymentFigures } from './schema';
export { lenderRecordStream, type IssuedRecord, type LenderRecordState } from './state';
