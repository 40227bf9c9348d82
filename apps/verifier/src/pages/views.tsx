// Writes the verifier's views as HTML: the verdict, and after it the figures and the entries of the checked file.
import { once } from 'es-toolkit';
import type { ComponentChildren, VNode } from 'preact';
import { renderToString } from 'preact-render-to-string';
import type { Translate } from '@jointly/languages';
import type { Checked } from '../check';
import type { View } from '../messages';
import { recordViews, formatAddress, parseAddress } from './address';
import { showEntry } from './entry';
import { FiguresView } from './figures';
import { VerdictView } from './verdict';
import type { Visit } from './visit';

export class Views {
  private readonly caption: string;
  private readonly findOutline = once(() => this.checked.records?.timeline.outline());

  constructor(
    private readonly checked: Checked,
    fileName: string,
    private readonly t: Translate,
  ) {
    this.caption = `${fileName} · ${new Date().toLocaleString(t.locale)}`;
  }

  /** @param fragment the address of the view, which is empty for the verdict */
  async render(fragment: string): Promise<View> {
    const files: Blob[] = [];
    const visit = this.beginVisit(fragment, files);
    const isVerdict = !visit || visit.address.view === 'verdict';
    const content = isVerdict ? this.showVerdict(visit) : await this.showRecords(visit);
    return { outcome: this.checked.outcome, isVerdict, html: renderToString(content), files };
  }

  /**
   * Collects what the parts of one view need. Undefined if the checked file has no figures that can be shown.
   * @param files receives the images and downloads that the view links to
   */
  private beginVisit(fragment: string, files: Blob[]): Visit | undefined {
    const { records } = this.checked;
    const outline = this.findOutline();
    if (!records || !outline) return undefined;
    const address = parseAddress(fragment, outline);
    return {
      ...records,
      t: this.t,
      outline,
      address,
      linkTo: (changes) => formatAddress({ ...address, ...changes }),
      attach: (file) => files.push(file) - 1,
    };
  }

  private showVerdict(visit: Visit | undefined): VNode {
    return (
      <VerdictView report={this.checked} caption={this.caption}>
        {visit && (
          <a class="button" href={visit.linkTo({ view: 'day' })}>
            {visit.t('verifier.seeFigures')}
          </a>
        )}
      </VerdictView>
    );
  }

  private async showRecords(visit: Visit): Promise<VNode> {
    return (
      <Frame visit={visit} verdict={this.checked.title}>
        {visit.address.view === 'entry' ? await showEntry(visit) : <FiguresView visit={visit} />}
      </Frame>
    );
  }
}

interface FrameProps {
  readonly visit: Visit;
  readonly verdict: string;
  readonly children: ComponentChildren;
}

/** Keeps the verdict in sight, since the figures are only as good as the file. */
const Frame = ({ visit: { t, address, linkTo }, verdict, children }: FrameProps) => (
  <>
    <p class="verdict">
      {verdict} · <a href={linkTo({ view: 'verdict' })}>{t('verifier.seeVerdict')}</a>
    </p>
    <nav>
      {recordViews.map((view) => (
        <a href={linkTo({ view })} aria-current={view === address.view ? 'page' : undefined}>
          {t(`verifier.view.${view}`)}
        </a>
      ))}
    </nav>
    {children}
  </>
);
