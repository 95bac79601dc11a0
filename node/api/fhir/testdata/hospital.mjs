// A hospital refers and follows with fhir-kit-client. Where it is the balai's turn, it prints
// "balai <what> <id>" and waits for a line. Each answer that it gets must be valid.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { Client } from 'fhir-kit-client';
import { faultsOf } from './valid.mjs';

const lines = createInterface({ input: process.stdin });
const turns = lines[Symbol.asyncIterator]();
const balai = (what, id) => (console.log('balai', what, id), turns.next());

let answers = 0;
async function valid(call) {
  const resource = await call;
  assert.deepEqual(faultsOf(resource), []);
  answers++;
  return resource;
}
async function refused(call, status, code) {
  const { response } = await call.then(() => assert.fail(`no ${status}`), (refusal) => refusal);
  assert.deepEqual([response.status, (await valid(response.data)).issue[0].code], [status, code]);
}

const client = new Client({ baseUrl: process.env.BASE });
const text = readFileSync('referral.json', 'utf8');
const refer = (body) => valid(client.transaction({ body: JSON.parse(body) }));
const idIn = (answer, i) => answer.entry[i].response.location.split('/')[1];
const task = (id) => valid(client.read({ resourceType: 'Task', id }));
const search = (searchParams, options) => valid(client.search({ resourceType: 'Task', searchParams, options }));

assert.equal((await valid(client.capabilityStatement())).fhirVersion, '4.0.1');
await refused(client.transaction({ body: JSON.parse(text) }), 401, 'login');
client.bearerToken = process.env.TOKEN;

const id = idIn(await refer(text), 2);
assert.equal(idIn(await refer(text), 2), id);
const sent = await task(id);
assert.equal(sent.status, 'requested');
assert.equal((await valid(client.resolve({ reference: sent.for.reference }))).name[0].text, 'Sari Dwi');
assert.equal((await valid(client.resolve({ reference: sent.focus.reference }))).priority, 'urgent');
assert.equal((await search({ identifier: 'http://sys-ids.kemkes.go.id/task/100000001|TGS-1', _include: 'Task:focus' })).entry.length, 2);
assert.equal((await search({ 'patient.identifier': 'https://fhir.kemkes.go.id/id/nik|3372015708150001' }, { postSearch: true })).total, 1);

await balai('asks', id);
assert.equal((await task(id)).businessStatus.text, 'Perlu keterangan');
const jsonPatch = [{ op: 'add', path: '/note/-', value: { text: 'Ibunya mengantar.' } }];
const answered = await valid(client.patch({ resourceType: 'Task', id, jsonPatch }));
assert.equal(answered.note.length, 2);

await balai('accepts', id);
const news = await search({ _lastUpdated: `gt${answered.meta.lastUpdated}` });
assert.equal(news.entry[0].resource.status, 'accepted');
await balai('serves', id);
assert.equal((await task(id)).status, 'in-progress');

const second = await task(idIn(await refer(text.replace('RJK-1', 'RJK-2')), 2));
const cancel = (version) => client.update({
  resourceType: 'Task', id: second.id, body: { ...second, status: 'cancelled' }, options: { headers: { 'If-Match': `W/"${version}"` } },
});
await refused(cancel('0'), 412, 'conflict');
assert.equal((await valid(cancel(second.meta.versionId))).status, 'cancelled');

const approval = idIn(await refer(readFileSync('approval.json', 'utf8')), 1);
await balai('accepts', approval);
const approved = await task(approval);
assert.deepEqual([approved.status, approved.output[0].valueCoding.code], ['completed', 'accepted']);

const first = await search({ _count: 2 });
const rest = await valid(client.nextPage({ bundle: first }));
assert.deepEqual([first.total, first.entry.length, rest.entry.length], [3, 2, 1]);
await refused(client.transaction({ body: JSON.parse(text.replace('"priority"', '"doNotPerform":true,"priority"')) }), 422, 'business-rule');
await refused(client.read({ resourceType: 'Task', id: 'unknown' }), 404, 'not-found');

console.log(`done, with ${answers} valid answers`);
lines.close();
