// A filter for knip's report. Aggregates collect the events and commands that their modules export, which knip can't see.
// These are the only values in the domain whose names begin with a capital letter, apart from classes.
const isCollected = ({ filePath, symbol }) => /libs[\\/]domain[\\/]/.test(filePath) && /^[A-Z]/.test(symbol);

export default function withoutCollected(report) {
  const { exports } = report.issues;
  for (const [file, issues] of Object.entries(exports)) {
    const left = Object.entries(issues).filter(([, issue]) => !isCollected(issue));
    report.counters.exports -= Object.keys(issues).length - left.length;
    exports[file] = Object.fromEntries(left);
  }
  return report;
}
