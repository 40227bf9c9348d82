// Computes the Beta distribution, which gives the 90 % interval around a reliability. It uses floating point, and is
// accurate to about 12 digits for parameters up to about ten thousand. Only 6 digits are shown.

/**
 * Returns the incomplete beta function B(x; a, b), divided by x^a·(1 − x)^b. That function is the integral of
 * t^(a − 1)·(1 − t)^(b − 1) from 0 to x. The quotient is a hypergeometric series whose terms are all positive.
 */
function sumSeries(x: number, a: number, b: number): number {
  let sum = 0;
  let term = 1 / a;
  // The loop ends when a term is too small to change the sum.
  for (let n = 0; sum + term > sum; n++) {
    sum += term;
    term *= (x * (a + b + n)) / (a + 1 + n);
  }
  return sum;
}

/** Returns the function that gives the probability that a Beta(a, b) variable is at most x. a and b must be above 0. */
export function betaCdf(a: number, b: number): (x: number) => number {
  // The series converges quickly below this point. Above it, the mirrored distribution is used.
  const pivot = (a + 1) / (a + b + 2);
  // The probabilities below and above the pivot add up to 1. Dividing by this sum therefore normalises the result, and
  // no gamma function is needed.
  const seriesTotal = sumSeries(pivot, a, b) + sumSeries(1 - pivot, b, a);
  return (x) => {
    const scale = Math.exp(a * Math.log(x / pivot) + b * Math.log((1 - x) / (1 - pivot))) / seriesTotal;
    return x < pivot ? scale * sumSeries(x, a, b) : 1 - scale * sumSeries(1 - x, b, a);
  };
}

/** The bisection ends at steps of this size. */
const quantilePrecision = 1e-15;

/** Finds by bisection the value that a Beta(a, b) variable stays below with probability p. */
export function betaQuantile(p: number, a: number, b: number): number {
  const cdf = betaCdf(a, b);
  let lowerBound = 0;
  for (let step = 0.5; step > quantilePrecision; step /= 2) {
    if (cdf(lowerBound + step) < p) lowerBound += step;
  }
  return lowerBound;
}
