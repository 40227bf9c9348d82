import { parseStreamId, type JsonObject, type RecordedEvent } from '@jointly/kernel';
import { splitTitle } from '../kinds/recorded-action';
import { titledStream } from '../parties/entry/texts';

/** The title that a first event or a correction gives to the joint action, the cluster or the like of its stream. */
export function findTitle({ association, type, stream, revision, data }: RecordedEvent): string | undefined {
  const isFirstEvent = revision === 0;
  const setsTitle = isFirstEvent || type === 'TitleCorrected' || type === 'JointActionRecorded';
  if (!setsTitle) return undefined;
  // The stream of a recorded action begins with its proposal, which has the title in `said`. That of a split is sealed.
  const proposedTitle =
    data['command'] === 'SplitExpense' ? splitTitle : (data['said'] as JsonObject | undefined)?.['title'];
  const title = data['title'] ?? data['name'] ?? proposedTitle;
  if (typeof title !== 'string') return undefined;
  // `titledStream` returns a stream only for the kinds of thing that have titles. Names of people are not stored.
  const isTitledThing = titledStream({ association, data: { id: parseStreamId(stream).id } }) === stream;
  return isTitledThing ? title : undefined;
}
