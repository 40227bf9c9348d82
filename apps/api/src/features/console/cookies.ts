import type { FastifyReply, FastifyRequest } from 'fastify';
import { joinPath, myDayPath, type Answer } from '@jointly/console-contract';

/**
 * The name of the cookie with a copy of a session. The page "My day" covers all of a person's associations. A session's
 * own cookie is sent only to its association's path, so "My day" gets a copy of each session. So does the association's
 * link to join, which must not replace a session without asking.
 */
const copyCookieName = (association: string): string => `session-${association}`;

const listCopyPaths = (association: string): string[] => [myDayPath, `${joinPath}/${association}`];

/**
 * The lifetime of the cookie `written`, which has the consistency token of the browser's last write. While the cookie
 * exists, queries wait until the read models contain that write.
 */
const freshSeconds = 60;

/** A session's cookie lasts for 180 days. */
const sessionSeconds = 180 * 86_400;

/** The cookies of a browser in one association: its session, and the token of its last write. */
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

  /**
   * Updates the cookie `written` from the errors of an answer. An error has a consistency token if events were recorded
   * before the failure. If the read models lag behind, the cookie is renewed, so that it does not expire meanwhile.
   */
  noteErrors(errors: Answer['errors'] = []): void {
    for (const { extensions = {} } of errors) {
      const { code, consistencyToken } = extensions;
      if (typeof consistencyToken === 'string') this.noteWrite(consistencyToken);
      else if (code === 'PROJECTION_BEHIND' && this.written) this.noteWrite(this.written);
    }
  }

  /** Stores the session for the association with this id, and its copies. */
  remember(id: string, session: string): void {
    const longLived = { ...this.options, maxAge: sessionSeconds };
    this.reply.setCookie('session', session, { ...longLived, path: `/${id}` });
    for (const path of listCopyPaths(id)) this.reply.setCookie(copyCookieName(id), session, { ...longLived, path });
  }

  forget(): void {
    this.reply.clearCookie('session', this.options);
    for (const path of listCopyPaths(this.association))
      this.reply.clearCookie(copyCookieName(this.association), { ...this.options, path });
  }

  /** The copies of sessions. The page `/my-day` gets those of all associations. */
  get copies(): [association: string, session: string | undefined][] {
    const ids = Object.keys(this.request.cookies).map((name) => /^session-(.*)$/.exec(name)?.[1] ?? '');
    return ids.map((id) => [id, this.request.cookies[copyCookieName(id)]]);
  }
}
