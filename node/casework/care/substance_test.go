package care_test

import (
	"os"
	"slices"
	"strings"
	"testing"

	"serasi/node/casework"
	"serasi/node/casework/care"
)

func stops(allergy, medicine string) bool { return care.Allergies{To: allergy}.Name(medicine) }

func TestTheAllergyCheckOnAPublicList(t *testing.T) {
	text, err := os.ReadFile("testdata/substances.txt")
	if err != nil {
		t.Fatal(err)
	}
	var local, international, misses, alarms []string
	for line := range strings.Lines(string(text)) {
		if a, b, _ := strings.Cut(strings.TrimSpace(line), "="); line[0] != '#' {
			local, international = append(local, a), append(international, b)
		}
	}
	for i, name := range local {
		if !stops(name, international[i]+" 5 mg") || !stops(international[i], name+" 5 mg") {
			misses = append(misses, name)
		}
		for j := range i {
			if stops(name, international[j]) || stops(international[i], local[j]) || stops(name, local[j]) {
				alarms = append(alarms, local[j]+" / "+name)
			}
		}
	}
	t.Logf("%d substances, %d pairs", len(local), len(local)*(len(local)-1)/2)
	if want := []string{"dehidro artemisin"}; !slices.Equal(misses, want) { // misspelled in the list
		t.Errorf("misses: %q, want %q", misses, want)
	}
	want := []string{"kalsium glukonat / kalsium karbonat", "benzatin benzil penisillin / prokain benzilpenisilin"}
	if !slices.Equal(alarms, want) {
		t.Errorf("alarms between different entries: %q, want %q", alarms, want)
	}
}

func TestAllergiesAsPeopleTypeThem(t *testing.T) {
	for pair, want := range map[[2]string]bool{
		{"udang; Amoxycillin (gatal)", "Amoksisilin 500mg"}:      true,
		{"CTM", "Chlorpheniramine 4 mg"}:                         true,
		{"seftriakson", "Ceftriaxone"}:                           true,
		{"asam valproat", "Sodium valproate"}:                    true,
		{"metil prednisolon", "Methylprednisolone"}:              true,
		{"sulfat", "Ferrous sulphate"}:                           true,
		{"obat batuk", "Obat cacing"}:                            false,
		{"parasetamol 500 mg tablet", "Metformin 500 mg tablet"}: false,
		{"penisilin", "Amoxicillin"}:                             false, // a family
		{"parasetamol", "Panadol"}:                               false, // a brand
	} {
		if stops(pair[0], pair[1]) != want {
			t.Errorf("%q: want %v", pair, want)
		}
	}
}

func TestSpellingHidesNeitherADoubleNorASecret(t *testing.T) {
	if !care.SameMedicine("Karbamazepin 200 mg", "carbamazepine 200mg") {
		t.Error("two spellings are two medicines")
	}
	if care.SameMedicine("Vitamin C", "Vitamin K") || care.SameMedicine("Fenitoin 100 mg", "Fenitoin 10 mg") {
		t.Error("two medicines are one")
	}
	if care.SecrecyOfMedicine("Efafirens") != casework.SecretHIV {
		t.Error("a spelling makes an antiretroviral an ordinary medicine")
	}
}

func TestWhichMedicinesShareASubstance(t *testing.T) {
	for names, want := range map[[2]string]bool{
		{"Amlodipin 5 mg", "amlodipine besilat 10mg tablet"}: true,
		{"Haloperidol 2 mg", "Haloperidol dekanoat"}:         true,
		{"PCT", "Parasetamol sirup"}:                         true,
		{"Co-trimoxazole", "Kotrimoksazol"}:                  true,
		{"TLD", "TLD (tenofovir)"}:                           true,
		{"Vitamin B12", "vitamin b12 50 mcg tablet"}:         true,
		{"Vitamin B12", "Vitamin B6"}:                        false,
		{"Vitamin B kompleks", "Vitamin C"}:                  false,
		{"Tablet Fe", "Amlodipin tablet"}:                    false,
		{"Asam folat", "Asam mefenamat"}:                     false,
		{"Flufenazin dekanoat", "Haloperidol dekanoat"}:      false,
	} {
		if care.SubstanceOf(names[0]).Overlaps(care.SubstanceOf(names[1])) != want {
			t.Errorf("%q: want %v", names, want)
		}
	}
}
