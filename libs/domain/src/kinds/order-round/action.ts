import type { ActionRef } from '@jointly/kernel';
import type { Round } from './state';

/** Names a round as accounts and facts do. */
export const actionOf = ({ roundId: id }: Pick<Round, 'roundId'>): ActionRef => ({ kind: 'orderRound', id });
