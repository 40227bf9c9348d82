export { isSameInvoiceNumber, toNumberKey } from './invoice-numbers';
export { toTradeTerms, trades, type Trade, type TradeTerms } from './projection';
export { TradeQueries } from './queries';
