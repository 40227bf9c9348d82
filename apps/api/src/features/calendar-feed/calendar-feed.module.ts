import { Module } from '@nestjs/common';
import { CalendarFeedController } from './feed.controller';
import { CalendarFeedResolver } from './feed.resolver';
import { CalendarFeeds } from './feeds';

/** Bookings and deadlines as feeds for calendar apps. */
@Module({ controllers: [CalendarFeedController], providers: [CalendarFeedResolver, CalendarFeeds] })
export class CalendarFeedModule {}
