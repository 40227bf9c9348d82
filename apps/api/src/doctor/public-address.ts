// Visits the public address as a member would, but from this machine.
import type { PeerCertificate } from 'node:tls';
import { embeddedLog } from '@jointly/installation';
import { instanceHeader } from '../core/http/instance-header';
import type { Settings } from '../core/settings/settings';
import { failure, ok, warning, type Finding } from './finding';
import { getPage, type Page } from './get-page';
import type { FoundServer } from './server';

const dayMs = 86_400_000;

export async function checkPublicAddress(settings: Settings, server: FoundServer | undefined): Promise<Finding> {
  const { publicUrl: url, eventStoreUrl } = settings;
  if (!url) return warning('There is none. Set JOINTLY_PUBLIC_URL to the address at which phones reach the server.');
  const page = await getPage(`${url}/health/live`).catch((error: NodeJS.ErrnoException) => {
    throw new Error(`${url} ${explainConnectionError(error)}`);
  });
  const instance = page.headers[instanceHeader];
  if (!instance) return failure(`${url} ${explainAnswer(page, server)}`);
  if (instance !== server?.instance) {
    const problem = `${url} reaches another Jointly server.`;
    return eventStoreUrl === embeddedLog
      ? failure(`${problem} Check the domain’s DNS records, the proxy and JOINTLY_DATA_DIR.`)
      : warning(`${problem} This is right only if several servers share the address.`);
  }
  if (!page.certificate) return warning(`${url} reaches this server, but unencrypted. See docs/operations/server.md.`);
  return checkCertificate(url, page.certificate);
}

function explainConnectionError({ code = '', message }: NodeJS.ErrnoException): string {
  if (code === 'ENOTFOUND' || code === 'EAI_AGAIN')
    return 'is not known to the DNS. Check JOINTLY_PUBLIC_URL, and point the domain’s A record at this machine.';
  if (/CERT|SIGNATURE/.test(code))
    return `has a certificate that is not trusted (${code}). The proxy’s log says why it has no valid one for this name.`;
  if (code === 'EPROTO' || code.startsWith('ERR_SSL'))
    return 'does not answer with TLS. The proxy may have no certificate for this name yet: read its log.';
  const why = code === 'ABORT_ERR' ? 'no answer' : code || message;
  return `can’t be reached (${why}). Start the proxy, open ports 80 and 443, and check the domain’s DNS records.`;
}

function explainAnswer({ status }: Page, server: FoundServer | undefined): string {
  if (status >= 300 && status < 400) return 'redirects to another address. Put that one in JOINTLY_PUBLIC_URL.';
  if (!server && status >= 500) return `answers with ${status}, since the server does not run. Start it.`;
  const target = server?.localUrl ?? 'the server';
  return `answers /health/live with ${status}, and not from Jointly. Let the proxy pass requests on to ${target}.`;
}

export function checkCertificate(url: string, certificate: Pick<PeerCertificate, 'valid_from' | 'valid_to'>): Finding {
  const from = Date.parse(certificate.valid_from);
  const to = Date.parse(certificate.valid_to);
  const text = `${url} reaches this server. Its certificate lasts until ${new Date(to).toISOString().slice(0, 10)}.`;
  // Proxies renew a certificate when a third of its lifetime is left, and some certificates last only hours. So the
  // warning comes only in the last fifth of the lifetime, and 14 days before the end at the earliest.
  const isRenewalOverdue = to - Date.now() < Math.min(14 * dayMs, (to - from) / 5);
  return isRenewalOverdue ? warning(`${text} Renew it, or read in the proxy’s log why that fails.`) : ok(text);
}

export async function checkMetrics({ publicUrl: url }: Settings): Promise<Finding> {
  if (!url) return ok('There is no public address that could show them.');
  const page = await getPage(`${url}/metrics`).catch(() => undefined);
  if (!page || page.status >= 500) return warning('They could not be tried. Mend the public address first.');
  return page.status === 200 && page.body.includes('# TYPE ')
    ? failure(`Anybody can read ${url}/metrics. Block the path in the proxy: see docs/operations/other-systems.md.`)
    : ok('They are not public.');
}
