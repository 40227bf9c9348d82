import { findFormat, formats } from '../downloads/download';
import type { Sheet } from '../downloads/sheet';
import { useVisit, withParameter, type Visit } from '../visit';
import { Icon } from './icon';

/** If the parameter of the address names a format, the sheet is made and sent in place of the page. Says whether it was. */
export function sendIfAsked({ address, onDownload }: Visit, makeSheet: () => Sheet, parameter = 'download'): boolean {
  const format = findFormat(address, parameter);
  if (!onDownload || !format) return false;
  onDownload(makeSheet(), format);
  return true;
}

interface DownloadProps {
  readonly sheet: () => Sheet;
  /** Only the button, for the header of a page. */
  readonly isBare?: boolean;
}

/** Offers a sheet that is not the content of one `Table`, such as a report. Its head is `listHeadings`. */
export function Download({ sheet, isBare }: DownloadProps) {
  sendIfAsked(useVisit(), sheet);
  return isBare ? (
    <DownloadMenu />
  ) : (
    <div class="toolbar">
      <DownloadMenu />
    </div>
  );
}

/** A link for each format. Without `link`, they lead to this page. With the attribute `download`, a browser would hide a refusal. */
export function DownloadMenu({ link }: { readonly link?: (format: string) => string }) {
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
      </div>
    </details>
  );
}
