import { Module } from '@nestjs/common';
import { collectFields } from '../../core/fields/define-field';
import * as eventFeedFields from './event-feed.fields';
import { FeedReaders } from './feed-readers.service';

/** Gives auditors and approved programs an association's events, in order and after a cursor. */
@Module({ providers: [FeedReaders, ...collectFields(eventFeedFields)] })
export class EventFeedModule {}
