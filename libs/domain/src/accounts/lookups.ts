import type { StreamState } from '@jointly/kernel';
import type { AccountState } from './state/account';

/** The account of the party that the command is about. */
export type AccountLookups = { readonly account: StreamState<AccountState> };
