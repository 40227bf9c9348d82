import type { Translate } from '@jointly/languages';

/** Why members don't take part, in the order in which the reasons are offered. */
export const getDeclineReasons = (t: Translate) =>
  t.labels('purchase.declineReasons', ['COST', 'COORDINATION', 'TRUST', 'CULTURE', 'ENFORCEMENT', 'OTHER']);
