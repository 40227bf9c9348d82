export { isSameInvoiceNumber, toNumberKey } from './invoice-numbers';
export { trades, type Trade } from './projection';
export { TradeQueries } from './queries';
export { toTradeTerms, type TradeTerms } from './terms';
