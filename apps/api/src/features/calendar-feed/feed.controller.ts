import { Controller, Get, Param, Req, Res } from '@nestjs/common';
import type { FastifyReply, FastifyRequest } from 'fastify';
import { Fault } from '../../core/http/fault';
import { sendFault } from '../../core/http/respond';
import { CalendarFeeds, feedPath } from './feeds.service';

/** Matches "<token>.ics", and captures the token. */
const feedFile = /^([A-Za-z0-9_-]{1,2000})\.ics$/;

const feedHeaders = {
  'cache-control': 'private, no-cache',
  'referrer-policy': 'no-referrer',
  'x-content-type-options': 'nosniff',
  'x-robots-tag': 'noindex',
  'content-disposition': 'inline; filename="calendar.ics"',
};

/** Serves calendar feeds. The secret address replaces a token, since calendar programs send none. */
@Controller()
export class CalendarFeedController {
  constructor(private readonly feeds: CalendarFeeds) {}

  @Get(`${feedPath}/:file`)
  async read(@Param('file') file: string, @Req() request: FastifyRequest, @Res() reply: FastifyReply): Promise<void> {
    try {
      const text = await this.readCalendar(file);
      await reply.headers(feedHeaders).type('text/calendar; charset=utf-8').send(text);
    } catch (error) {
      sendFault(request, reply.header('cache-control', 'no-store'), error);
    }
  }

  private async readCalendar(file: string): Promise<string> {
    const token = feedFile.exec(file)?.[1];
    const text = token && (await this.feeds.read(token));
    if (!text)
      throw new Fault('NOT_FOUND', 'This calendar does not exist, or not any more. Ask for a new address.', 404);
    return text;
  }
}
