import { Row, type WithChildren } from '../../components';
import { useVisit } from '../../visit';

interface Props extends WithChildren {
  readonly label: string;
  readonly text: string;
}

/** A text with a button that copies it. The children are further buttons. */
export const TextToCopy = ({ label, text, children }: Props) => (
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
      {children}
    </Row>
  </>
);
