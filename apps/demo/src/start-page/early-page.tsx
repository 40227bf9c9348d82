// The start page while stories still play.
import { renderPage, Sights } from './frame';
import type { Sight } from './sights';

export const earlyPage = (sights: readonly Sight[]): string =>
  renderPage(
    <>
      <p>Each story appears here when it has ended, and is then yours to try. All names and figures are invented.</p>
      <Sights sights={sights} />
      <h2>Other stories are still playing</h2>
      <p>
        The oil pressers’ year of purchases, the other roles and GraphiQL follow, usually within a minute. This page
        updates itself.
      </p>
      <p>Until then, the demo’s calendar runs fast. A deadline that you set may pass in seconds.</p>
    </>,
    <meta http-equiv="refresh" content="5" />,
  );
