import { renderSVG } from 'uqr';

/** A link as a QR code, to be scanned from a screen or a poster. */
export const QrCode = ({ link, label }: { readonly link: string; readonly label: string }) => (
  <div
    class="qr"
    role="img"
    aria-label={label}
    dangerouslySetInnerHTML={{ __html: renderSVG(link, { border: 4, pixelSize: 1 }) }}
  />
);
