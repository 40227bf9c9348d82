import type { JSX } from 'preact';
import { findFormat, formats } from '../downloads/download';
import type { Sheet } from '../downloads/sheet';
import { useVisit, withParameter, type Visit } from '../visit';
import { Icon } from './icon';

/**
 * If the address asks for a download, as with `?download=csv`, this builds the sheet and has it sent in place of the
 * page. Returns whether it did so.
 */
export function sendIfAsked({ address, onDownload }: Visit, makeSheet: () => Sheet, parameter = 'download'): boolean {
  const format = findFormat(address, parameter);
  if (!onDownload || !format) return false;
  onDownload(makeSheet(), format);
  return true;
}

export const SaveLink = ({ children, ...attributes }: JSX.IntrinsicElements['a']) => (
  <a class="btn" download {...attributes}>
    <Icon name="download" />
    {children}
  </a>
);

interface DownloadProps {
  readonly sheet: () => Sheet;
  /** Only the button, for the header of a page. */
  readonly isBare?: boolean;
  readonly link?: (format: string) => string;
  /** The addresses of files for certain programs, by the program's name. */
  readonly furtherLinks?: Readonly<Record<string, string>>;
}

/**
 * Shows the download menu for a sheet that is not the content of one `Table`, such as a report. If the address asks for
 * the download, rendering this component has the sheet sent in place of the page.
 */
export function Download({ sheet, isBare, ...menu }: DownloadProps) {
  sendIfAsked(useVisit(), sheet);
  return isBare ? (
    <DownloadMenu {...menu} />
  ) : (
    <div class="toolbar">
      <DownloadMenu {...menu} />
    </div>
  );
}

/**
 * A menu with a link for each format. Without `link`, the links lead to this page. They lack the attribute `download`,
 * because a browser would then hide a refusal.
 */
export function DownloadMenu({ link, furtherLinks = {} }: Pick<DownloadProps, 'link' | 'furtherLinks'>) {
  const visit = useVisit();
  return (
    <details class="menu end">
      <summary class="btn download">
        <Icon name="download" />
        <span>{visit.t('table.download')}</span>
      </summary>
      <div class="sheet">
        {Object.entries(formats).map(([format, name]) => (
          <a href={link?.(format) ?? withParameter(visit, 'download', format)}>{name}</a>
        ))}
        {Object.entries(furtherLinks).map(([name, address]) => (
          <a href={address}>{name}</a>
        ))}
      </div>
    </details>
  );
}
