import { Module } from '@nestjs/common';
import { collectFields } from '../../core/fields/define-field';
import { CalendarFeedController } from './feed.controller';
import * as feedFields from './feed.fields';
import { CalendarFeeds } from './feeds.service';

/** Bookings and deadlines as feeds for calendar apps. */
@Module({ controllers: [CalendarFeedController], providers: [CalendarFeeds, ...collectFields(feedFields)] })
export class CalendarFeedModule {}
