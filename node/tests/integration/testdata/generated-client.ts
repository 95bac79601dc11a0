// Uses the client that a generator has made of the OpenAPI document, under the compiler's strict checks.
// It prints what staff call the request. A second run sends the same messages.
import { Api, Problem } from "./api";

function need(holds: boolean, what: string) {
  if (!holds) throw new Error(what);
}

async function main(baseUrl: string, token: string) {
  const api = new Api({ baseUrl, securityWorker: () => ({ headers: { Authorization: `Bearer ${token}` } }) });
  need((await api.program.getProgram()).data.scopes.includes("requests"), "the scope");

  const asked = (await api.requests.handInRequest({ number: "171-1", need: "Tinggal sendiri", age: "older" })).data;
  await api.requests.addToRequest(asked.id, { text: "Di belakang pasar" });
  need((await api.requests.getRequest(asked.id)).data.additions === 1, "one addition");

  const documents = [{ title: "Surat", content: btoa("%PDF-1.4") }];
  const sent = (await api.referrals.handInReferral({ number: "460/1", need: "Kursi roda", documents })).data;
  need((await api.referrals.withdrawReferral(sent.id)).data.state === "withdrawn", "the withdrawal");
  need((await api.referrals.listReferrals({ number: "460" })).data.items[0].id === sent.id, "the list");

  const refusal = await api.referrals.handInReferral({ number: "460/2", need: "" }).then(() => undefined, (e) => e.error as Problem);
  need(refusal?.fields?.[0].field === "need", "the faulty field");
  console.log(asked.reference);
}

