// A live list of all joint actions, with a filter and pages. One subscription sends the page that is shown.
import { useEffect, useState } from 'preact/hooks';
import { watch } from './api';
import { day } from './home';

const subscription = `subscription Feed($after: String, $actionKinds: [JointActionKind!]) {
  jointActionsChanged(first: 10, after: $after, actionKinds: $actionKinds) {
    totalCount
    nodes { id title actionKind openedAt stage }
    pageInfo { hasNextPage endCursor }
  }
}`;

const kinds = {
  BULK_PURCHASE: 'Purchase',
  ORDER_ROUND: 'Order round',
  SHARED_ASSET: 'Equipment',
  CONSORTIUM: 'Consortium',
  JOINT_SALE: 'Sale',
  CAMPAIGN: 'Campaign',
};

interface Page {
  totalCount: number | null;
  nodes: { id: string; title: string; actionKind: keyof typeof kinds; openedAt: string; stage: string }[];
  pageInfo: { hasNextPage: boolean; endCursor: string | null };
}

function usePage(kind: string, after: string | null) {
  const [page, setPage] = useState<Page>();
  const [error, setError] = useState('');
  useEffect(() => {
    setPage(undefined);
    setError('');
    const variables = { after, actionKinds: kind ? [kind] : null };
    const show = ({ jointActionsChanged }: { jointActionsChanged: Page }) => setPage(jointActionsChanged);
    return watch(subscription, variables, show, setError);
  }, [kind, after]);
  return { page, error };
}

export function Feed() {
  const [kind, setKind] = useState('');
  // The cursors of the pages that led here, so that "Newer" can go back.
  const [cursors, setCursors] = useState<(string | null)[]>([]);
  const { page, error } = usePage(kind, cursors[cursors.length - 1] ?? null);
  const choose = ({ currentTarget }: { currentTarget: HTMLSelectElement }) => {
    setKind(currentTarget.value);
    setCursors([]);
  };
  return (
    <section aria-label="Joint actions">
      <h2>Joint actions{typeof page?.totalCount === 'number' && ` (${page.totalCount})`}</h2>
      <select aria-label="Kind" onChange={choose}>
        <option value="">All kinds</option>
        {Object.entries(kinds).map(([value, name]) => (
          <option key={value} value={value}>
            {name}
          </option>
        ))}
      </select>
      {error && <p role="alert">{error}</p>}
      {page && <Actions actions={page.nodes} />}
      {cursors.length > 0 && <button onClick={() => setCursors(cursors.slice(0, -1))}>Newer</button>}
      {page?.pageInfo.hasNextPage && (
        <button onClick={() => setCursors([...cursors, page.pageInfo.endCursor])}>Older</button>
      )}
    </section>
  );
}

function Actions({ actions }: { actions: Page['nodes'] }) {
  if (actions.length === 0) return <p>No joint actions were found.</p>;
  return (
    <ul>
      {actions.map(({ id, title, actionKind, openedAt, stage }) => (
        <li key={id}>
          <strong>{title}</strong>
          <br />
          {kinds[actionKind]}, {stage.toLowerCase()}. Opened on {day(openedAt)}.
        </li>
      ))}
    </ul>
  );
}
