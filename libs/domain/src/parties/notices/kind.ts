// What the catalogue needs to know about officers' notices. They give no facts.
import type { Aggregate } from '@jointly/kernel';
import { withoutFacts } from '../../framework/fact-table';
import type { Kind } from '../../framework/kind';
import { noticeRateRefusals, SendNotice, WithdrawNotice } from './commands';
import { NoticeSent, NoticeWithdrawn, type NoticeEvent } from './events';
import { evolveNotices, type NoticesState } from './state';

const notices: Aggregate<NoticesState, NoticeEvent> = {
  category: 'notices',
  initial: { notices: [] },
  evolve: evolveNotices,
  commands: [SendNotice, WithdrawNotice],
};

export const noticeKind: Kind = {
  refusals: ['Officers’ notices', noticeRateRefusals],
  aggregates: [notices],
  topic: 'PEOPLE',
  events: [NoticeSent, NoticeWithdrawn],
  facts: withoutFacts('NoticeSent', 'NoticeWithdrawn'),
};
