// Package circular distributes signed reference data to all balai: a form, the list of laws or of services, a
// year's holidays, or a question.
//
//	text.go     what officers sign: kind, name, version, title and the checksum of the file
//	content.go  the kinds of file, and how each is put into use here
//	list.go     all texts with their signatures, and which of them count
//	officers.go when a proposal passes, and when it lapses
//	withdraw.go how a published circular is taken back
//	question.go a count of people that all balai are asked for
//	service.go  how people sign and look
//	paper.go    what an officer signs away from any node
//	travel.go   how list and files go from member to member
//
// A circular is published at a node once that node has seen the signatures of k officers of today. It
// stays so there when the officers change, for cases rest on it; a node that lacks it by then gets it
// when today's officers have signed it again. A proposal lapses when the council changes.
package circular
