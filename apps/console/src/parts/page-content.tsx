import type { ComponentChildren, ComponentProps } from 'preact';
import { Card, PageHeader } from '../components';
import type { PageContent } from '../frame';

export type Header = Omit<ComponentProps<typeof PageHeader>, 'title'> & Pick<PageContent, 'title' | 'isNarrow'>;

/** A page whose title is also its heading. */
export const withHeader = ({ isNarrow, ...header }: Header, content: ComponentChildren): PageContent => ({
  title: header.title,
  isNarrow,
  body: (
    <>
      <PageHeader {...header} />
      {content}
    </>
  ),
});

/** A narrow page that consists of one form. */
export const formPage = (header: Header, form: ComponentChildren): PageContent =>
  withHeader({ ...header, isNarrow: true }, <Card>{form}</Card>);

/** A page with sheets to print. Its header is only for the screen. */
export const printPage = ({ isNarrow, ...header }: Header, sheets: ComponentChildren): PageContent => ({
  title: header.title,
  isNarrow,
  body: (
    <>
      <div class="no-print">
        <PageHeader {...header} />
      </div>
      {sheets}
    </>
  ),
});
