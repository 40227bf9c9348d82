// The offline verifier's view of one entry (an event) of the log: what it says, who approved it, and its papers, which
// are the documents that it names as evidence. `visit` has the checked file and the address of the view.
import type { VNode } from 'preact';
import type { TimelineEntry } from '@jointly/audit';
import { localTime } from '@jointly/domain';
import type { Instant } from '@jointly/kernel';
import { choosePaperEnding, detectPaperType } from '@jointly/papers';
import { writeSentence } from '@jointly/read-models/without-storage';
import type { Visit } from './visit';

/** Browsers show these without running anything that they contain as part of this page. */
const shownTypes = ['application/pdf', 'image/jpeg', 'image/png', 'image/webp'];

const formatTime = (at: Instant, timeZone: string): string =>
  localTime(at, timeZone).toPlainDateTime().toString({ smallestUnit: 'minute' }).replace('T', ' ');

const instantPattern = /\d{4}-\d\d-\d\dT[\d:.]{12}Z/g;

/** The entry's sentence, with the association's local times. */
export function describeEntry({ t, timeline, outline }: Visit, entry: TimelineEntry | undefined): string {
  if (!entry) return t('verifier.entry.absent');
  // An id stands in for a name that the file lacks. A batch never has a name, and sentences do without it.
  const nameOf = (id: string) => timeline.nameOf(id) ?? (id.startsWith('batch_') ? undefined : id);
  const { summary } = writeSentence(entry.event, { nameOf, proposal: entry.proposal }, t);
  return summary.replace(instantPattern, (text) => formatTime(text as Instant, outline.timeZone));
}

export async function showEntry(visit: Visit): Promise<VNode> {
  const { t, timeline, address } = visit;
  const sequence = Number(address.entry);
  const entry = timeline.entry(sequence);
  const papers = await Promise.all((entry?.papers ?? []).map((sha256) => showPaper(visit, sha256)));
  return (
    <>
      <EntryForm visit={visit} />
      <h2 tabindex={-1}>{t('audit.entry.number', { sequence })}</h2>
      <p>{describeEntry(visit, entry)}</p>
      {entry && (
        <>
          <People visit={visit} entry={entry} />
          <h3>{t('verifier.entry.papers')}</h3>
          {papers.length > 0 ? papers : <p>{t('verifier.entry.noPaper')}</p>}
          <details>
            <summary>{t('verifier.entry.fields')}</summary>
            <pre>{JSON.stringify({ type: entry.event.type, ...entry.event.data }, null, 2)}</pre>
          </details>
        </>
      )}
    </>
  );
}

/** Lets the auditor go to another entry. The hidden fields keep the rest of the address. */
const EntryForm = ({ visit: { t, address } }: { readonly visit: Visit }) => (
  <form class="choices">
    {(['view', 'of', 'from', 'day'] as const).map((name) => (
      <input type="hidden" name={name} value={address[name]} />
    ))}
    <label>
      {t('verifier.entry.number')}
      <input type="number" name="entry" min={1} value={address.entry} required />
    </label>
    <button>{t('verifier.choose.submit')}</button>
  </form>
);

function People({ visit, entry }: { readonly visit: Visit; readonly entry: TimelineEntry }) {
  const { t, timeline, outline, linkTo } = visit;
  const { recordedById, recordedAt, causedBy, decisions } = entry;
  const nameOf = (id: string | null) => (id ? (timeline.nameOf(id) ?? id) : t('audit.entry.automatic'));
  const toTime = (at: Instant) => formatTime(at, outline.timeZone);
  const linkToEntry = (sequence: number) => (
    <a href={linkTo({ entry: `${sequence}` })}>{t('audit.entry.number', { sequence })}</a>
  );
  return (
    <ul>
      <li>
        {t('audit.entry.recorded')} {toTime(recordedAt)} ·{' '}
        {recordedById ? t('audit.entry.by', { name: nameOf(recordedById) }) : t('audit.entry.automatic')}
      </li>
      {causedBy && (
        <li>
          {t('audit.entry.cause')} {linkToEntry(causedBy)}
        </li>
      )}
      {decisions.map(({ step, personId, recordedAt: decidedAt, sequence }) => (
        <li>
          {t(`audit.entry.steps.${step}`, { name: nameOf(personId) })} · {toTime(decidedAt)} · {linkToEntry(sequence)}
        </li>
      ))}
      {decisions.length > 0 && decisions.every(({ step }) => step === 'PROPOSED') && (
        <li>{t('audit.entry.undecided')}</li>
      )}
    </ul>
  );
}

/** A paper is a user's file. Its content decides its type, and any other type than `shownTypes` can only be saved. */
async function showPaper({ t, papers, attach }: Visit, sha256: string): Promise<VNode> {
  const file = papers.get(sha256);
  const label = t('audit.entry.paper', { hash: sha256.slice(0, 6) });
  if (!file) return <p>{t('verifier.entry.missingPaper', { paper: label })}</p>;
  const bytes = Buffer.from(await file.arrayBuffer());
  const type = shownTypes.find((shownType) => shownType === detectPaperType(bytes));
  const index = attach(file.slice(0, file.size, type ?? 'application/octet-stream'));
  return (
    <p class="paper">
      {label}
      {type && (
        <a data-file={index} target="_blank" rel="noopener">
          {t('verifier.entry.openPaper')}
        </a>
      )}
      <a data-file={index} download={`${sha256.slice(0, 12)}.${choosePaperEnding(bytes)}`}>
        {t('verifier.entry.savePaper')}
      </a>
      {type?.startsWith('image/') && <img data-file={index} alt={label} />}
    </p>
  );
}
