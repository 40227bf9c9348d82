// The check of push notifications in `jointly doctor`. A notification can't be tried without a browser, so this reports
// what became of the newest one that the running server has sent.
import { splitPushServices } from '@jointly/messages';
import type { Settings } from '../core/settings/settings';
import { ok, warning, type Finding } from './finding';
import type { FoundServer } from './server';

const howToTry = 'To try them, open “Your devices” on a phone, and send a test.';

export function checkPush({ pushServices, publicUrl }: Settings, server: FoundServer | undefined): Finding {
  if (splitPushServices(pushServices).length === 0) return ok('They are turned off by JOINTLY_PUSH_SERVICES.');
  const { error, lastSentAt } = server?.report?.processes.find(({ name }) => name === 'notifications') ?? {};
  if (error) return warning(`The newest one failed. ${error}`);
  const hasHttps = publicUrl?.startsWith('https:');
  const withoutHttps = 'They reach only browsers on this computer. Phones need a JOINTLY_PUBLIC_URL with https.';
  if (!lastSentAt)
    return ok(hasHttps ? `They are turned on, but none was sent since the server started. ${howToTry}` : withoutHttps);
  const success = `They work. A push service took the newest one at ${lastSentAt.slice(0, 16).replace('T', ' ')} UTC.`;
  return ok(hasHttps ? success : `${success} ${withoutHttps}`);
}
