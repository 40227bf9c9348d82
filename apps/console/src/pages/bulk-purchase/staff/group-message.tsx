import { Card, Row, Stack } from '../../../components';
import { useVisit } from '../../../visit';

interface GroupMessageProps {
  /** It says what is asked, until when and how to answer. It contains no codes and no names. */
  readonly text: string;
}

/** A text for the members’ WhatsApp group, to copy or to send from the viewer’s own phone. */
export function GroupMessage({ text }: GroupMessageProps) {
  const { t } = useVisit();
  return (
    <Card>
      <details>
        <summary>{t('people.groupMessage.title')}</summary>
        <Stack isTight>
          <TextToCopy label={t('people.groupMessage.textLabel')} text={text} />
          <Row>
            <a class="btn" target="_blank" rel="noreferrer" href={`https://wa.me/?text=${encodeURIComponent(text)}`}>
              WhatsApp
            </a>
          </Row>
        </Stack>
      </details>
    </Card>
  );
}

/** A text with a button that copies it. */
export const TextToCopy = ({ label, text }: { readonly label: string; readonly text: string }) => (
  <>
    <label class="field">
      {label}
      <textarea readonly rows={5}>
        {text}
      </textarea>
    </label>
    <Row>
      <button type="button" data-copy={text}>
        {useVisit().t('people.groupMessage.copy')}
      </button>
    </Row>
  </>
);
