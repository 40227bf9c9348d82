import type { ComponentChildren } from 'preact';
import { Alert, Button, Card, Field, Row } from '../../components';
import { findMostBytes, findMostMegabytes } from '../../forms/upload-limit';
import { useVisit } from '../../visit';

interface Props {
  readonly title?: ComponentChildren;
  /** The label of the file field, and its hint. */
  readonly label: string;
  readonly hint?: string;
  /** The label of the field for pasted text, if more than cells can be pasted. */
  readonly paste?: string;
  /** Further file endings that this kind of list accepts, each after a comma, such as ",.bnn". */
  readonly accept?: string;
  /** Why the last list was refused. */
  readonly fault?: string | undefined;
  /** Fields that stand before the list. */
  readonly children?: ComponentChildren;
}

/** Asks for a list, as a file or pasted, and leads to its preview. */
export function ListForm({ title, label, hint, paste, accept = '', fault, children }: Props) {
  const visit = useVisit();
  const { t } = visit;
  return (
    <Card title={title}>
      <Alert>{fault}</Alert>
      <form
        method="post"
        encType="multipart/form-data"
        class="stack"
        data-most-bytes={findMostBytes(visit)}
        data-too-large={t('list.unreadable.TOO_LARGE', { megabytes: findMostMegabytes(visit) })}
      >
        {children}
        <Field type="file" name="file" label={label} hint={hint} accept={`.xlsx,.xls,.ods,.csv,.tsv,.txt${accept}`} />
        <Field name="text" type="textarea" label={paste ?? t('list.paste')} />
        <Row>
          <Button look="primary">{t('common.preview')}</Button>
        </Row>
      </form>
    </Card>
  );
}
