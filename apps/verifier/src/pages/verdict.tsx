// The offline verifier's first view. It shows the result of checking a file, and the sections of the report.
import type { ComponentChildren } from 'preact';
import type { Report } from '../report';

interface Props {
  readonly report: Report;
  /** The name of the file, and the time of the check. */
  readonly caption: string;
  readonly children?: ComponentChildren;
}

const Lines = ({ lines }: { readonly lines: readonly string[] }) => (
  <ul>
    {lines.map((line) => (
      <li>{line}</li>
    ))}
  </ul>
);

export const VerdictView = ({ report, caption, children }: Props) => (
  <div class="verdict">
    <h2 tabindex={-1}>{report.title}</h2>
    <small>{caption}</small>
    {children}
    {report.sections.map(({ title, lines, isFolded }) =>
      isFolded ? (
        <details>
          <summary>{title}</summary>
          <Lines lines={lines} />
        </details>
      ) : (
        <>
          <h3>{title}</h3>
          <Lines lines={lines} />
        </>
      ),
    )}
  </div>
);
