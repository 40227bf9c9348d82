import { parseStreamId, type JsonObject, type RecordedEvent } from '@jointly/kernel';
import { splitTitle } from '../kinds/recorded-action';
import { titledStream } from '../parties/entry/texts';

/**
 * Returns the title that an event gives to the subject of its stream, such as a joint action or a cluster. Only a
 * stream's first event, a correction or the recording of an action does that.
 */
export function findTitle({ association, type, stream, revision, data }: RecordedEvent): string | undefined {
  const isFirstEvent = revision === 0;
  const setsTitle = isFirstEvent || type === 'TitleCorrected' || type === 'JointActionRecorded';
  if (!setsTitle) return undefined;
  // The stream of a recorded action begins with its proposal, which has the command's input in `said`. The title of a
  // split, which is an expense that a member shares with others, is encrypted. So a fixed title stands in for it.
  const proposedTitle =
    data['command'] === 'SplitExpense' ? splitTitle : (data['said'] as JsonObject | undefined)?.['title'];
  const title = data['title'] ?? data['name'] ?? proposedTitle;
  if (typeof title !== 'string') return undefined;
  // `titledStream` returns a stream only for the kinds of thing that have titles. Names of people are not stored.
  const isTitledThing = titledStream({ association, data: { id: parseStreamId(stream).id } }) === stream;
  return isTitledThing ? title : undefined;
}
