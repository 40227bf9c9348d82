import type { FastifyReply, FastifyRequest } from 'fastify';
import { myDayPath, type Answer } from '@jointly/console-contract';

/** The browser sends a copy of each session to the page "My day", under the name of its association. */
const copyCookieName = (association: string): string => `session-${association}`;

/**
 * For this many seconds after a write, answers wait until they include it. While read models lag, that time begins
 * anew.
 */
const freshSeconds = 60;

/** The cookies of a browser in one association: its session, and how far it has written. */
export class Cookies {
  /** The consistency token of the last write. Answers include everything up to it. */
  written: string | undefined;
  private readonly options;

  constructor(
    private readonly association: string,
    private readonly request: FastifyRequest,
    private readonly reply: FastifyReply,
    secure: boolean,
  ) {
    this.written = request.cookies['written'];
    this.options = { path: `/${association}`, httpOnly: true, sameSite: 'lax', secure } as const;
  }

  /** Remembers a write for the browser's next requests, and for answers in this request, which must include it too. */
  noteWrite(consistencyToken: string): void {
    this.written = consistencyToken;
    this.reply.setCookie('written', consistencyToken, { ...this.options, maxAge: freshSeconds });
  }

  /** A fault names what was recorded before it. While read models lag, the browser must not forget what it wrote. */
  noteErrors(errors: Answer['errors'] = []): void {
    for (const { extensions: { code, consistencyToken } = {} } of errors) {
      if (typeof consistencyToken === 'string') this.noteWrite(consistencyToken);
      else if (code === 'PROJECTION_BEHIND' && this.written) this.noteWrite(this.written);
    }
  }

  /** Stores the session for the association with this id, and a copy of it for the page "My day". */
  remember(id: string, session: string): void {
    const longLived = { ...this.options, maxAge: 180 * 86_400 };
    this.reply.setCookie('session', session, { ...longLived, path: `/${id}` });
    this.reply.setCookie(copyCookieName(id), session, { ...longLived, path: myDayPath });
  }

  forget(): void {
    this.reply.clearCookie('session', this.options);
    this.reply.clearCookie(copyCookieName(this.association), { ...this.options, path: myDayPath });
  }

  /** The sessions in all associations, which only the page `/my-day` gets. */
  get copies(): [association: string, session: string | undefined][] {
    const ids = Object.keys(this.request.cookies).map((name) => /^session-(.*)$/.exec(name)?.[1] ?? '');
    return ids.map((id) => [id, this.request.cookies[copyCookieName(id)]]);
  }
}
