// The offline verifier's view of the figures of the association, a member or a joint action: on one day, month by
// month, or on two days. `address` is what the auditor chose, and `outline` says which days, members and joint actions
// the checked file covers.
import { TimelineTables, type FigureTable } from '@jointly/audit';
import { findSubject } from './address';
import { Charts } from './charts';
import { Table } from './table';
import type { Visit } from './visit';

interface Props {
  readonly visit: Visit;
}

export function FiguresView({ visit }: Props) {
  const { t, timeline, outline, address } = visit;
  const id = address.of || outline.association;
  const tables = listTables(visit);
  return (
    <>
      <Choices visit={visit} />
      <h2 tabindex={-1}>{timeline.nameOf(id) ?? id}</h2>
      {address.view === 'months' && tables.map((table) => <Charts table={table} locale={t.locale} />)}
      {tables.map((table) => (
        <Table visit={visit} table={table} />
      ))}
    </>
  );
}

function listTables(visit: Visit): FigureTable[] {
  const { t, timeline, outline, address } = visit;
  const tables = new TimelineTables(timeline, t);
  const subject = findSubject(address, outline);
  if (address.view === 'months') return tables.overTime(subject);
  if (address.view === 'compare') return tables.comparison(address.from, address.day, subject);
  return tables.day(address.day, subject);
}

/** The page's script turns this form into an address. */
function Choices({ visit }: Props) {
  const { t, timeline, outline, address } = visit;
  const { view, from, day } = address;
  const dayField = (name: 'from' | 'day', label: string) => (
    <label>
      {label}
      <input type="date" name={name} value={address[name]} required />
    </label>
  );
  return (
    <form class="choices">
      <input type="hidden" name="view" value={view} />
      <label>
        {t('verifier.choose.subject')}
        <select name="of">
          <option value="">{timeline.nameOf(outline.association) ?? outline.association}</option>
          <Options visit={visit} label={t('timeline.table.members')} ids={outline.memberIds} />
          <Options visit={visit} label={t('timeline.table.actions')} ids={outline.actionIds} />
        </select>
      </label>
      {view === 'compare' ? (
        dayField('from', t('verifier.choose.from'))
      ) : (
        <input type="hidden" name="from" value={from} />
      )}
      {view === 'months' && <input type="hidden" name="day" value={day} />}
      {view !== 'months' && dayField('day', t(view === 'compare' ? 'verifier.choose.to' : 'timeline.day'))}
      <button>{t('verifier.choose.submit')}</button>
      <small>{t('verifier.choose.range', { first: outline.firstDay, last: outline.lastDay })}</small>
    </form>
  );
}

function Options({ visit, label, ids }: Props & { readonly label: string; readonly ids: readonly string[] }) {
  const { compare } = new Intl.Collator(visit.t.locale);
  const options = ids.map((id) => ({ id, name: visit.timeline.nameOf(id) ?? id }));
  options.sort((first, second) => compare(first.name, second.name));
  return (
    <optgroup label={label}>
      {options.map(({ id, name }) => (
        <option value={id} selected={id === visit.address.of}>
          {name}
        </option>
      ))}
    </optgroup>
  );
}
