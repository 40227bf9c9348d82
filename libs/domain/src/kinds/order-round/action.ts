import type { Round } from './state';

/** Names a round as accounts and facts do. */
export const actionOf = ({ roundId: id }: Pick<Round, 'roundId'>) => ({ kind: 'orderRound', id });
