// Offers an officer a ready text with a link, such as an invitation to order, to post in the members' chat. Above the
// text, it names the members that no notification, mail or text message reaches.
import { createContext } from 'preact';
import { useContext } from 'preact/hooks';
import { isIdOf } from '@jointly/kernel';
import { graphql } from '../../api/graphql';
import { unlessWithheld } from '../../api/withheld';
import { Card, isOpened, MenuStep, Notice, present, Stack } from '../../components';
import type { Page } from '../../page';
import { keepsBooks, useVisit, type MemberVisit } from '../../visit';
import { withOneStop } from '../deals/full-stop';
import { Send } from '../members/send';
import { TextToCopy } from '../members/text-to-copy';

const document = graphql(`
  query UnreachedMembers($actionId: ID) {
    reach(actionId: $actionId) {
      unreachedNames
    }
  }
`);

const meetingDocument = graphql(`
  query ConsortiumOfMeeting($id: ID!) {
    node(id: $id) {
      ... on Meeting {
        consortium {
          id
        }
      }
    }
  }
`);

/**
 * Returns the id of the joint action whose members are addressed, or null for all members. A shared expense concerns
 * only those who share in it, and a meeting only its consortium.
 */
async function findAudience({ query }: MemberVisit, id = ''): Promise<string | null> {
  if (!id.startsWith('meeting_')) return isIdOf(id, 'recordedAction') ? id : null;
  const { node } = await query(meetingDocument, { id });
  return node && 'consortium' in node ? (node.consortium?.id ?? null) : null;
}

const stepName = 'tellGroup';

/** Undefined if the viewer may not know whom messages reach. */
const UnreachedNames = createContext<readonly string[] | undefined>(undefined);

/** Loads the names for `Share`, but only while it is open, since that reads every member. */
export const withUnreachedNames =
  (page: Page): Page =>
  async (visit, ...path) => {
    const content = await page(visit, ...path);
    if (!content || !isOpened(visit, stepName) || !keepsBooks(visit)) return content;
    const data = await visit.query(document, { actionId: await findAudience(visit, path[0]) });
    const names = unlessWithheld(() => data.reach?.unreachedNames);
    return { ...content, body: <UnreachedNames.Provider value={names}>{content.body}</UnreachedNames.Provider> };
  };

function Unreached() {
  const { t, format } = useVisit();
  const names = useContext(UnreachedNames);
  if (!names) return null;
  if (names.length === 0) return <Notice tone="good">{t('share.allReached')}</Notice>;
  return (
    <details open={names.length <= 10}>
      <summary>{t('share.unreached', { count: names.length })}</summary>
      <p>{format.list(names.toSorted(format.compare))}</p>
    </details>
  );
}

interface ShareProps {
  /** The lines of the text. All members read them, so they name no member's figures. */
  readonly lines: readonly (string | false | null | undefined)[];
  /** The page on which members answer, if that is not this one. */
  readonly path?: string;
}

/** A text with a link, to copy or to send from the viewer’s own phone. It contains no codes. */
export function Share({ lines, path }: ShareProps) {
  const { t, address } = useVisit();
  const text = present([...lines, address.origin + (path ?? address.pathname)]).join('\n');
  return (
    <MenuStep name={stepName} title={t('share.title')} button="plain">
      <Card>
        <Stack isTight>
          <Unreached />
          <TextToCopy label={t('people.groupMessage.textLabel')} text={text}>
            <Send to={null} text={text} subject="" />
          </TextToCopy>
        </Stack>
      </Card>
    </MenuStep>
  );
}

interface RequestProps extends Pick<ShareProps, 'path'> {
  /** The mutation with which members answer. */
  readonly command: 'setBasket' | 'pledge' | 'signStatutes' | 'giveProxy' | 'castBallot';
  readonly title: string;
  /** The deadline, or the beginning of a meeting. */
  readonly dueAt?: string | undefined;
}

/** Shares a request in the words with which messages make it. */
export function ShareRequest({ command, title, dueAt, ...page }: RequestProps) {
  const { t, format } = useVisit();
  const text = t(`request.${command}.text`, { title, time: dueAt ? format.dayAndTime(dueAt) : '' });
  const deadline = dueAt && command !== 'giveProxy' && t('message.answerBy', { day: format.deadline(dueAt) });
  return <Share lines={[text, deadline && withOneStop(`${deadline}.`)]} {...page} />;
}
