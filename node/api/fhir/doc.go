// Package fhir serves the FHIR R4 API through which hospitals and Puskesmas refer people. The words of that
// standard end here: what arrives becomes one referral of partnerintake.PartnerService, and what leaves is made of what a
// person at that partner would hear of it. The package stores nothing.
//
// A body is read without types (element.go), so that no descriptive field is a reason to refuse. A filter, method,
// status, priority or modifier is applied, or refused by name. Every write is read as a Bundle: requests.go finds
// the requests, person.go and subject.go their one person, notes.go says the rest in words, and documents.go keeps
// what is attached. message.go makes one partnerintake.Message of that, and the register decides what it does.
//
// A referral is read as a Task, a ServiceRequest, a CarePlan and a Patient, all under its id (answer.go).
// A Task of SATUSEHAT that asks for approval is answered in the way of SATUSEHAT.
//
// Tokens, limits and the log are those of package apigateway. No error repeats a value that was sent.
package fhir
