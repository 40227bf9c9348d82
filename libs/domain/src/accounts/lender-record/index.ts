export { IssuePaymentRecord, ShowPaymentRecord } from './commands';
export { computeAccountFigures } from './figures';
export { paymentFiguresSchema } from './schema';
export { lenderRecordStream, type IssuedRecord, type LenderRecordState } from './state';
