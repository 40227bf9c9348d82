import { Row } from '../../components';
import { useVisit } from '../../visit';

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
