// The page that the demo's one link opens.
import { join } from 'node:path';
import { orThrow } from '@jointly/kernel';
import { uniqBy, upperFirst } from 'es-toolkit';
import { buildExampleVariables } from '../announcement';
import { listCasts, listGuests, member, officer, type Guest, type Played } from '../guests';
import { renderPage, Sights } from './frame';
import { listSights } from './sights';

const commandLine = join(__dirname, '../../../cli/src/main.js');

/** The roles to try first, each with what to look at. */
const tours: Readonly<Record<string, string>> = {
  coordinator: 'See what fifty oil pressers saved in a year, who takes part, and how far their next purchase is.',
  'member who has not committed yet': 'Check your price for sunflower seed and place your order. This suits a phone.',
  treasurer: 'Open Money for the unpaid bills, the dues, the cash book and the closed year 2025.',
  auditor: 'Open Audit to check the history. Find the dues that were entered late, and a receipt that was used twice.',
  'member who orders from a price list': 'Fill a shoemaker’s basket in the open round, and read your last invoice.',
  'member who shares a machine': 'Book the garment makers’ cutting table, and see what your hours cost.',
  'development agent': 'See which weavers to visit. Then open Network and Progress: three villages grow together.',
  'development agency': 'Follow the weavers’ targets by quarter, and print the report. You see no single firm.',
};

/** Lists everybody whom a visitor can sign in as. All coordinators are included, since the API's examples need them. */
export function listVisitors(played: Played): Guest[] {
  const coordinators = listCasts(played).map((cast) =>
    officer(cast, 'coordinator', 'coordinator of another association'),
  );
  const { chair, treasurer } = played.exporters;
  const exporters = [member('chair of an export company', chair), member('treasurer of an export company', treasurer)];
  return uniqBy([...listGuests(played), ...exporters, ...coordinators], ({ by }) => by);
}

interface SectionProps {
  readonly played: Played;
  readonly visitors: readonly Guest[];
}

/** One role in a list. `by` is the person's client of the API, and the link signs the visitor in as that person. */
const Person = ({ role, who, by }: Guest) => (
  <li>
    <a href={`/as/${by.subject}`}>{upperFirst(role)}</a>
    <small>{who}</small>
    {tours[role]}
  </li>
);

/** The roles to try first, and GraphiQL. */
function Tours({ visitors, graphiqlLink }: { readonly visitors: readonly Guest[]; readonly graphiqlLink: string }) {
  const guides = Object.keys(tours).map((tourRole) => {
    const visitor = visitors.find(({ role }) => role === tourRole);
    return orThrow(visitor, `the ${tourRole}`);
  });
  return (
    <ul class="cards">
      {guides.map((guide) => (
        <Person {...guide} />
      ))}
      <li>
        <a href={graphiqlLink}>GraphiQL</a>
        <small>For developers</small>
        Record a purchase, approve it and read the results. Each job has a tab that is ready to run.
      </li>
    </ul>
  );
}

export function startPage(played: Played, graphiqlLink: string): string {
  const { url, mark } = played;
  const visitors = listVisitors(played);
  return renderPage(
    <>
      <p>Choose a role. Come back to this page to try another. All names and figures are invented.</p>
      <Tours visitors={visitors} graphiqlLink={graphiqlLink} />
      <h2>What members do together</h2>
      <Sights sights={listSights(played)} />
      <h2>Other roles</h2>
      <ul>
        {visitors.map((visitor) => !tours[visitor.role] && <Person {...visitor} />)}
        <li>
          <a href={`${url}/marks/${mark.code}`}>Customer</a>
          <small>Checks a quality mark, without signing in</small>
        </li>
      </ul>
      <ForDevelopers played={played} visitors={visitors} />
    </>,
  );
}

const listClientSettings = ({ url, cast, now }: Played): string[] => [
  `API_URL=${url}/graphql`,
  `COORDINATOR_TOKEN=${cast.by.coordinator.token}`,
  `TREASURER_TOKEN=${cast.by.treasurer.token}`,
  `INVOICE_DATE=${now}`,
];

const ForDevelopers = ({ played, visitors }: SectionProps) => (
  <>
    <h2>For developers and auditors</h2>
    <p>Send GraphQL requests with a bearer token to</p>
    <pre>{played.url}/graphql</pre>
    <p>Save these lines as .env in your copy of docs/examples/typed-client:</p>
    <pre id="env">{listClientSettings(played).join('\n')}</pre>
    <p>The queries in docs/examples take these variables:</p>
    <pre>{JSON.stringify(buildExampleVariables(played), null, 2)}</pre>
    <p>Verify the log without the server:</p>
    <pre id="verify">{`node "${commandLine}" audit verify "${played.directory}"`}</pre>
    <p>The server’s clock stands at {played.now}. The operator can move it at /demo/clock.</p>
    <h2>Tokens</h2>
    {visitors.map(({ role, who, by }) => (
      <details>
        <summary>
          {upperFirst(role)} ({who})
        </summary>
        <pre>{by.token}</pre>
        <a href={`${played.url}/graphiql#token=${by.token}`}>Open GraphiQL with this token</a> ·{' '}
        <a href={`/code/${by.subject}`}>Get a sign-in code for an app</a>
      </details>
    ))}
    <details>
      <summary>Operator of the installation</summary>
      <pre>{played.operatorToken}</pre>
    </details>
  </>
);
