// The parts that the demo's start page has both while the stories play and afterwards.
import type { ComponentChildren } from 'preact';
import { render } from 'preact-render-to-string';
import type { Sight } from './sights';
import { style } from './style';

export const renderPage = (content: ComponentChildren, head?: ComponentChildren): string =>
  `<!doctype html>${render(
    <html lang="en">
      <head>
        <meta name="viewport" content="width=device-width" />
        {head}
        <title>Jointly demo</title>
        <style dangerouslySetInnerHTML={{ __html: style }} />
      </head>
      <body>
        <main>
          <h1>Jointly demo</h1>
          {content}
        </main>
      </body>
    </html>,
  )}`;

/** Shows a card for each example. Its link signs the visitor in, and opens the example. */
export const Sights = ({ sights }: { readonly sights: readonly Sight[] }) => (
  <ul class="cards">
    {sights.map(({ name, title, who, about }) => (
      <li>
        <a href={`/see/${name}`}>{title}</a>
        <small>{who}</small>
        {about}
      </li>
    ))}
  </ul>
);
