// What a record states, with its papers, and what its earlier versions stated.
import { Facts, FinishedStage, PaperLink, Row, Table } from '../../components';
import { writeValue } from '../../components/table/columns';
import { useVisit } from '../../visit';
import { listRecordFigures, partColumns } from './figures';
import type { RecordProps, Version } from './query';

type VersionProps = { readonly of: Pick<Version, 'evidence' | 'comparisonEvidence'> };

export function Papers({ of: { evidence, comparisonEvidence } }: VersionProps) {
  const { t } = useVisit();
  if (!evidence?.path && !comparisonEvidence?.path) return null;
  return (
    <Row>
      {evidence?.path && <PaperLink href={evidence.path}>{t('recorded.page.bill')}</PaperLink>}
      {comparisonEvidence?.path && (
        <PaperLink href={comparisonEvidence.path}>{t('recorded.page.pricePaper')}</PaperLink>
      )}
    </Row>
  );
}

export function Statement({ of: version }: { readonly of: Version }) {
  const visit = useVisit();
  const figures = listRecordFigures(visit, version);
  return (
    <>
      <Facts of={figures.map(([label, value]) => [label, writeValue(value, visit.format)])} />
      <Papers of={version} />
    </>
  );
}

export function EarlierVersions({ record }: RecordProps) {
  const visit = useVisit();
  const { t, format } = visit;
  return record.earlierVersions.map((version, index) => {
    const title = t('recorded.page.version', { number: index + 1 });
    const outcome = `${version.title}, ${format.day(version.approvedAt ?? version.enteredAt)}`;
    return (
      <FinishedStage title={title} outcome={outcome}>
        <Statement of={version} />
        <Table
          name={title}
          rows={version.parts}
          columns={partColumns(visit, version)}
          pageSize={Infinity}
          empty={false}
          isBare
        />
      </FinishedStage>
    );
  });
}
