import type { ComponentChildren } from 'preact';
import { Card, PageHeader } from '../components';
import type { PageContent } from '../frame';

/** A page that consists of one form. */
export const formPage = (
  header: Parameters<typeof PageHeader>[0] & { title: string },
  form: ComponentChildren,
): PageContent => ({
  title: header.title,
  isNarrow: true,
  body: (
    <>
      <PageHeader {...header} />
      <Card>{form}</Card>
    </>
  ),
});
