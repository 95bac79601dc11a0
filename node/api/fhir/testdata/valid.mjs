// Judges resources by HL7's definitions of R4. As a program, it judges all files in a folder.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { indexStructureDefinitionBundle, validateResource } from '@medplum/core';
import { readJson } from '@medplum/definitions';

indexStructureDefinitionBundle(readJson('fhir/r4/profiles-types.json'));
indexStructureDefinitionBundle(readJson('fhir/r4/profiles-resources.json'));

// The validator does not look at codes, so those of the elements that R4 binds strictly are looked up here.
const schema = readJson('fhir/r4/fhir.schema.json').definitions;
const valueSets = readJson('fhir/r4/valuesets.json').entry.map((e) => e.resource);
const codesOf = (url) => valueSets.find((r) => r.resourceType === 'CodeSystem' && r.url === url).concept.map((c) => c.code);
const request = { status: codesOf('http://hl7.org/fhir/request-status'), priority: codesOf('http://hl7.org/fhir/request-priority') };
const bound = { ServiceRequest: request, CarePlan: request, Task: { priority: request.priority } };

function wrongCodes(value, type) {
  if (Array.isArray(value)) return value.flatMap((item) => wrongCodes(item, type));
  if (typeof value !== 'object') return [];
  type = value.resourceType ?? type;
  return Object.entries(value).flatMap(([name, inner]) => {
    const field = schema[type]?.properties?.[name] ?? {};
    const codes = field.enum ?? bound[type]?.[name];
    if (codes) return codes.includes(inner) ? [] : [`${type}.${name} is ${inner}`];
    return wrongCodes(inner, (field.items ?? field).$ref?.split('/').pop());
  });
}

export function faultsOf(resource) {
  let issues;
  try {
    issues = validateResource(resource);
  } catch (refusal) {
    issues = refusal.outcome?.issue ?? [{ details: { text: String(refusal) } }];
  }
  return [...issues.map((i) => `${i.expression}: ${i.details.text}`), ...wrongCodes(resource)];
}

for (const wrong of [{ resourceType: 'Task', status: 'requested' }, { resourceType: 'Task', status: 'lost', intent: 'order' }]) {
  if (faultsOf(wrong).length === 0) throw new Error(`the validator takes ${JSON.stringify(wrong)}`);
}

if (process.argv[1].endsWith('valid.mjs')) {
  const names = readdirSync(process.argv[2]);
  let valid = 0;
  for (const name of names) {
    const text = readFileSync(join(process.argv[2], name), 'utf8');
    const faults = faultsOf(JSON.parse(text));
    if (faults.length === 0) valid++;
    else console.log(faults.join('\n'), '\nin', text);
  }
  console.log(`valid: ${valid} of ${names.length}`);
  process.exitCode = valid > 0 && valid === names.length ? 0 : 1;
}
