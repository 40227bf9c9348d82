import { Module } from '@nestjs/common';
import { collectFields } from '../../core/fields/define-field';
import * as eventFeedFields from './event-feed.fields';
import { FeedReaders } from './feed-readers.service';
import { partyNames } from './party-names.fields';

/** Gives auditors and approved programs an association's events, in order and after a cursor. */
@Module({ providers: [FeedReaders, partyNames, ...collectFields(eventFeedFields)] })
export class EventFeedModule {}
