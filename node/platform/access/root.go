package access

import "serasi/node/domain"

// ViaMachine is the Via of whoever works at the server itself, without an account.
const ViaMachine = "machine"

// Root is whoever has shown the machine token of the data folder. The role of an IT admin opens no case, and REST
// takes the token only for the calls that set up and upgrade a node.
func Root() domain.Actor {
	return domain.Actor{User: "root", Name: "root", Roles: []domain.Role{domain.AdminIT}, Via: ViaMachine}
}
