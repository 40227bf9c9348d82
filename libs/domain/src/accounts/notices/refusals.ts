import type { RefusalTable } from '@jointly/kernel';
import { refusalsWith } from '../../framework/refusals';

export const noticeRefusals = {
  PAYMENT_REPORTED: [
    'A payment of this bill was reported already, and waits for the treasurer. To correct it, withdraw that notice first.',
    'REFRESH',
  ],
} as const satisfies RefusalTable;

export const refusal = refusalsWith(noticeRefusals);
