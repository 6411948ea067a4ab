/** Describe what happens in a single world, compared with the same world in the baseline. */

import { BASELINE, countCrises, data, lastYear, postureAt, severityAt } from "./data.js";
import { joinClauses, joinNames, joinSentences, message, toMessage } from "./messages.js";
import { state } from "./state.js";

/** The severity of a crisis that is a war. */
const WAR = 3;

/** @param {number} count */
function describeCrisisCount(count) {
  if (count === 0) return "no crises";
  return message(count === 1 ? "{number} crisis" : "{number} crises", { number: count });
}

/**
 * List where and when wars break out in a world.
 * @param {number} world
 */
function describeWars(world) {
  const wars = [];
  for (let year = 0; year <= lastYear(); year++) {
    for (const [flashpoint, name] of data.flashpoints.entries()) {
      if (severityAt(state.scenario, flashpoint, world, year) !== WAR) continue;
      wars.push(message("{place} in {year}", { place: `the ${name}`, year: data.years[year] }));
    }
  }
  return wars.length ? message("war over {where}", { where: joinNames(wars) }) : "no war";
}

/**
 * Return a clause for each final posture that some countries take in the scenario but not in the baseline.
 * @param {number} world
 */
function describePostureChanges(world) {
  return data.postures.flatMap((posture, index) => {
    const changed = data.countries.filter(
      (_, country) =>
        postureAt(state.scenario, country, world, lastYear()) === index &&
        postureAt(BASELINE, country, world, lastYear()) !== index,
    );
    if (!changed.length) return [];

    // Subject and predicate form one template, because other languages order them differently.
    const subject = changed.length > 1 ? "countries" : "country";
    const predicate = toMessage(changed.length > 1 ? posture.do : posture.does);
    const names = joinNames(changed.map((country) => country.in));
    return [message(`{${subject}} ${predicate.template}`, { ...predicate.args, [subject]: names })];
  });
}

/**
 * Describe the crises, wars and final postures of a world.
 * @param {number} world
 */
export function describeWorld(world) {
  const otherwise = data.scenarios[BASELINE].without;
  const baselineCrises = countCrises(BASELINE, world, lastYear());
  const conflicts = message("Run {number}: {crises} by {year}, {before} {otherwise}; {war}.", {
    number: world + 1,
    crises: describeCrisisCount(countCrises(state.scenario, world, lastYear())),
    year: data.years[lastYear()],
    before: baselineCrises === 0 ? "none" : baselineCrises,
    otherwise,
    war: describeWars(world),
  });

  const changes = describePostureChanges(world);
  const postures = changes.length
    ? message("What is different: {changes}.", { changes: joinClauses(changes) })
    : message("Every country ends as it does {otherwise}.", { otherwise });
  return joinSentences(conflicts, postures);
}
