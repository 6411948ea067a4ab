# The claims of the five essays, paraphrased, one per entry. A claim is an author's view, not a fact: where a public statistic differs,
# `note` gives it, and the value that the model uses is in countries/. `actor`: ISO3 codes, or a short word if no single country is meant.
# `bears_on`: the country parameters, mechanisms, policy types, flashpoints, institutions and outcomes that the claim concerns; `context` if none.
# `speaker`: who holds the view, if not simply the essay's author: one of two authors, or somebody whom the author reports without agreeing.
# A view that an author quotes and adopts has none. The attributions are model-labelled.

# Rust
C001: {document: rust, actor: [USA], kind: institution, bears_on: [formal_pact, pact],
  text: "Ely Ratner, who served under Biden, launched the idea of a NATO for the Pacific in spring 2025, with China as its target."}
C002: {document: rust, actor: [allies, USA], kind: claim, bears_on: [formal_pact, tariff, trust, market, administration],
  text: "Nationalist American voters, nervous allies and Trump's tariffs each stand in the pact's way."}
C003: {document: rust, actor: [allies, USA], kind: claim, bears_on: [formal_pact, autonomy, pact],
  text: "The deeper defect of the scheme is that Washington gains more from it than its partners do."}
C004: {document: rust, actor: [CHN], kind: claim, bears_on: [threat, dispute],
  text: "China's talk of national rejuvenation is wrongly taken for a plan to dominate the region."}
C005: {document: rust, speaker: Washington, actor: [USA], kind: claim, bears_on: [capability, administration],
  text: "What worries Washington is losing its say over a distant region as China gains weight."}
C006: {document: rust, actor: [asia, asean], kind: mechanism, bears_on: [polarisation, crises, hedging],
  text: "Splitting the region into two blocs repels its states and makes it less safe."}
C007: {document: rust, actor: [JPN, PHL, USA], kind: mechanism, bears_on: [entrapment, hub_troops, taiwan_strait],
  text: "Tokyo and Manila would be drawn into fighting over Taiwan as hosts of American forces, hence only if America fights."}
C008: {document: rust, actor: [TWN, USA], kind: claim, bears_on: [reassurance, crises, taiwan_strait],
  text: "War over Taiwan is best averted by calming words and by upholding the arrangement that has held since 1979."}
C009: {document: rust, actor: [allies, CHN], kind: mechanism, bears_on: [formal_pact, inertia, coercion],
  text: "Once inside a pact, its members could hardly escape hostility with China."}
C010: {document: rust, actor: [asia, CHN], kind: claim, bears_on: [coercion, trade, export_share_challenger, exports_gdp],
  text: "Asia has no trade barrier between two camps such as Europe had: America's friends do brisk business with China."}
C011: {document: rust, actor: [USA], kind: mechanism, bears_on: [tariff, trust, market],
  text: "Feigenbaum: nobody who is being squeezed on trade will cheerfully sign up to the squeezer's defence plans."}
C012: {document: rust, actor: [asia], kind: mechanism, bears_on: [trade, coercion, market],
  text: "Defence choices and commerce move together and cannot be decided apart."}
C013: {document: rust, actor: [AUS, allies], kind: claim, bears_on: [formal_pact, hedging],
  text: "A Lowy author warns that a many-sided treaty would leave allies no way around choosing a camp."}
C014: {document: rust, actor: [allies, CHN], kind: claim, bears_on: [coercion, exports_gdp, export_share_challenger, imports_challenger, export_controls],
  text: "A break in commerce with China would be costly even for states already bound to America by treaty."}
C015: {document: rust, actor: [AUS, CHN], kind: figure, bears_on: [export_share_challenger, imports_challenger],
  text: "No country buys more from Australia, or sells more to it, than China.",
  note: "Confirmed: 34.6% of Australian goods exports and 25.7% of imports in 2024 (IMF)."}
C016: {document: rust, actor: [JPN, CHN], kind: figure, bears_on: [export_share_challenger, export_share_hub, imports_challenger],
  text: "For Japan too, China comes first both as customer and as supplier.",
  note: "True of imports (22.5%); the United States took more of Japan's exports in 2024, 20.0% against 17.6% (IMF)."}
C017: {document: rust, actor: [PHL, CHN], kind: figure, bears_on: [coercion, trade, imports_challenger],
  text: "Philippine purchases abroad come from China more than from anywhere else.",
  note: "Confirmed: 25.8% of goods imports in 2024 (IMF)."}
C018: {document: rust, actor: [PHL, CHN, USA], kind: figure, bears_on: [export_share_challenger, export_share_hub],
  text: "Of Philippine export customers China is number three, not quite two points short of America.",
  note: "The IMF puts the gap at 3.7 points in 2024 (16.6% against 12.9%); Philippine monthly figures for 2025 mostly have China fourth, behind Japan and Hong Kong."}
C019: {document: rust, actor: [AUS], kind: claim, bears_on: [domestic, government_orientation, hedging],
  text: "Voters rewarded Albanese's government for a sober course that mended fences with Beijing."}
C020: {document: rust, actor: [allies, USA], kind: prediction, bears_on: [trust, hub_trust, administration],
  text: "Lost confidence and the search for other partners will not end when Trump goes, and may not end at all."}
C021: {document: rust, actor: [JPN], kind: figure, bears_on: [domestic, government_spread],
  text: "A far-right newcomer, Sanseito, emerged from the vote of July 2025 with 15 members of the upper chamber.",
  note: "It won 14 seats and held one. The input, how much governments differ, is an estimate."}
C022: {document: rust, speaker: Sanseito, actor: [JPN], kind: institution, bears_on: [domestic, hub_troops],
  text: "Under the constitution Sanseito has drafted, no foreign troops could stay in Japan."}
C023: {document: rust, actor: [JPN], kind: claim, bears_on: [autonomy],
  text: "Ishiba has long wanted to rebalance the alliance and looked at rewriting the rules for American forces.",
  note: "Ishiba left office in October 2025."}
C024: {document: rust, actor: [USA, JPN], kind: claim, bears_on: [burden_demand, autonomy],
  text: "American planners would welcome bigger Japanese budgets but not Japanese vetoes over American operations."}
C025: {document: rust, actor: [JPN, USA], kind: claim, bears_on: [autonomy, usa_jpn],
  text: "The partnership is lopsided: refusing Washington is seldom open to Tokyo."}
C026: {document: rust, actor: [allies, USA], kind: mechanism, bears_on: [formal_pact, burden, autonomy],
  text: "At present the project looks like passing the bill to partners while America decides on war and peace."}
C027: {document: rust, actor: [JPN], kind: claim, bears_on: [formal_pact, government_orientation],
  text: "Ishiba himself was still airing a collective alliance for Asia towards the end of 2024."}
C028: {document: rust, actor: [JPN, CHN], kind: claim, bears_on: [dialogue, hedging, threat],
  text: "In print Ishiba deplored seeing nothing but danger in China, and held that greater danger calls for more talk."}
C029: {document: rust, actor: [CHN, PHL, USA], kind: mechanism, bears_on: [crisis, crises, south_china_sea, troop_change],
  text: "Goldstein: Beijing's roughness at sea mostly answers America's growing footprint on Philippine soil."}
C030: {document: rust, actor: [CHN], kind: figure, bears_on: [crises, south_china_sea],
  text: "Two Chinese vessels rammed each other during a manoeuvre off the Philippines, with deaths.",
  note: "Scarborough Shoal, 11 August 2025; China gave no toll, deaths rest on Philippine and press accounts."}
C031: {document: rust, actor: [USA, CHN], kind: prediction, bears_on: [dialogue, deterrence, south_china_sea, east_china_sea],
  text: "Talking promises more than deterring where islands and waters are in dispute."}
C032: {document: rust, actor: [USA, CHN, JPN, KOR], kind: institution, bears_on: [context],
  text: "The author's organisation brings lawmakers and scholars of four countries together every year."}

# Jimbo and Ratner
C033: {document: jimbo-ratner, speaker: Jimbo, actor: [JPN], kind: claim, bears_on: [formal_pact, pact, pact_in_force],
  text: "Jimbo: writing defence duties between the four founding states into law would do more harm than good."}
C034: {document: jimbo-ratner, speaker: Ratner, actor: [AUS, JPN, PHL, USA], kind: institution, bears_on: [formal_pact, pact, squad],
  text: "Ratner would start the pact with Canberra, Tokyo, Manila and Washington."}
C035: {document: jimbo-ratner, speaker: Jimbo, actor: [europe], kind: mechanism, bears_on: [affinity, regime, trust],
  text: "Similar politics and some faith in common bodies let Europe build its alliance."}
C036: {document: jimbo-ratner, speaker: Jimbo, actor: [AUS, JPN, PHL, USA, asia], kind: claim, bears_on: [threat, challenger_unfavourable],
  text: "Asians disagree about how dangerous China is, and so do the four would-be founders."}
C037: {document: jimbo-ratner, speaker: Jimbo, actor: [JPN], kind: claim, bears_on: [duty_ceiling, domestic],
  text: "Tokyo's doctrine is to work closely with friendly neighbours while owing them no defence."}
C038: {document: jimbo-ratner, speaker: Jimbo, actor: [AUS], kind: mechanism, bears_on: [distance_challenger, threat, entrapment],
  text: "Australia differs because the likely battlefields are far from its shores."}
C039: {document: jimbo-ratner, speaker: Jimbo, actor: [AUS], kind: claim, bears_on: [capability, defence_effort],
  text: "The Australian forces are turning from missions overseas to denying an enemy their own approaches."}
C040: {document: jimbo-ratner, speaker: Jimbo, actor: [PHL, JPN, USA], kind: claim, bears_on: [ties, support, capability],
  text: "Philippine forces are not ready to fight beside Japanese or American ones in earnest."}
C041: {document: jimbo-ratner, speaker: Jimbo, actor: [asia], kind: mechanism, bears_on: [minilateral, ties, hedging],
  text: "A loose mesh of small groups is growing by itself and fits states that prefer not to be pinned down."}
C042: {document: jimbo-ratner, speaker: Jimbo, actor: [allies], kind: mechanism, bears_on: [formal_pact, ties, minilateral],
  text: "Turning that mesh into a treaty might break something that works."}
C043: {document: jimbo-ratner, speaker: Jimbo, actor: [CHN], kind: mechanism, bears_on: [crisis, crises, pact, formal_pact],
  text: "A new guarantee invites a trial of its worth, and Beijing would make one."}
C044: {document: jimbo-ratner, speaker: Jimbo, actor: [IND, KOR], kind: prediction, bears_on: [formal_pact, posture, ties],
  text: "Delhi and Seoul, which shun binding promises for now, would be put off by a pact."}
C045: {document: jimbo-ratner, speaker: Jimbo, actor: [IND, KOR], kind: mechanism, bears_on: [ties, pact, trust],
  text: "Building collective defence around the absence of pivotal partners could undo the teamwork it is meant to serve."}
C046: {document: jimbo-ratner, speaker: Jimbo, actor: [asia], kind: claim, bears_on: [pact, formal_pact, ties, credibility_shock],
  text: "Asia's risk is not too little teamwork but haste in making it formal."}
C047: {document: jimbo-ratner, speaker: Ratner, actor: [allies], kind: claim, bears_on: [deterrence, minilateral, formal_pact],
  text: "Ratner: today's groupings are a real and novel gain, yet too loose to deter in earnest."}
C048: {document: jimbo-ratner, speaker: Ratner, actor: [allies, USA], kind: mechanism, bears_on: [deterrence, pact, formal_pact],
  text: "Ratner: common plans, bases and headquarters give leaders choices on the day a crisis breaks."}
C049: {document: jimbo-ratner, speaker: Ratner, actor: [allies, CHN], kind: prediction, bears_on: [deterrence, crises, crisis],
  text: "Ratner: allies who have not prepared together deter less and tempt Beijing more."}
C050: {document: jimbo-ratner, speaker: Foreign Affairs, actor: [USA, PHL], kind: institution, bears_on: [ties, usa_phl],
  text: "A picture shows American and Filipino soldiers training in northern Luzon in May 2025."}

# Walt
C051: {document: walt, actor: [CHN, USA, neighbours], kind: mechanism, bears_on: [threat, posture, capability],
  text: "Textbook realism: a stronger and more demanding China drives those around it, and America, together."}
C052: {document: walt, actor: [CHN], kind: claim, bears_on: [capability, gdp, gdp_ppp],
  text: "Only one state is still more powerful than China."}
C053: {document: walt, actor: [CHN], kind: claim, bears_on: [threat, dispute, south_china_sea],
  text: "Beijing works steadily to make the South China Sea its own and to rewrite regional rules."}
C054: {document: walt, actor: [AUS, GBR, USA], kind: institution, bears_on: [aukus],
  text: "The submarine deal between Canberra, London and Washington is part of the counterweight."}
C055: {document: walt, actor: [USA, KOR, JPN], kind: institution, bears_on: [camp_david, ties],
  text: "At Camp David Seoul and Tokyo agreed with Washington to work more closely on security."}
C056: {document: walt, actor: [PHL, USA], kind: claim, bears_on: [government_orientation, hub_troops, usa_phl],
  text: "The Philippines turned back to America and opened more of its territory to American troops."}
C057: {document: walt, actor: [IND, USA], kind: claim, bears_on: [ties, nonalignment],
  text: "Defence work with India has grown."}
C058: {document: walt, actor: [USA, IND, JPN, AUS], kind: institution, bears_on: [quad],
  text: "The four Quad states kept at their common programme."}
C059: {document: walt, speaker: Kishi, actor: [JPN, TWN], kind: claim, bears_on: [threat, taiwan_strait],
  text: "Nobuo Kishi, defence minister of Japan in mid-2021, declared Taiwan's safety a Japanese concern."}
C060: {document: walt, actor: [allies, CHN], kind: prediction, bears_on: [posture, threat],
  text: "By that logic the ties tighten under any president, and a push for mastery by China defeats itself."}
C061: {document: walt, actor: [CHN], kind: claim, bears_on: [capability, growth_per_worker],
  text: "With DeepSeek China proved that technology barriers can be got around."}
C062: {document: walt, actor: [CHN], kind: claim, bears_on: [capability, growth_per_worker],
  text: "Chinese firms rule clean technology, electric cars included, and the state spends freely on chips and quantum machines."}
C063: {document: walt, actor: [USA], kind: claim, bears_on: [capability, administration],
  text: "Washington is cutting research money and fighting its own universities."}
C064: {document: walt, actor: [KOR], kind: claim, bears_on: [domestic, government_spread],
  text: "President Yoon's bungled martial law threw Seoul into crisis, and Koreans will stay bitterly divided."}
C065: {document: walt, actor: [KOR], kind: prediction, bears_on: [domestic, government_orientation],
  text: "The next president could be Lee Jae-myung, who doubts America more and would be gentler with Beijing and Pyongyang.",
  note: "Lee won the election of 3 June 2025."}
C066: {document: walt, actor: [TWN], kind: figure, bears_on: [median_age],
  text: "Taiwan's median age is 44.",
  note: "The input is of 2026; the UN has 43.5 for 2023."}
C067: {document: walt, actor: [KOR], kind: figure, bears_on: [median_age],
  text: "South Korea's median age is just under 45.",
  note: "The input is of 2026; the UN has 44.5 for 2023."}
C068: {document: walt, actor: [JPN], kind: figure, bears_on: [median_age],
  text: "Japan's median age is just under 50.",
  note: "The input is of 2026; the UN has 49.0 for 2023."}
C069: {document: walt, actor: [USA], kind: figure, bears_on: [demography],
  text: "The US median age is about 38.", note: "39.5 in the CIA World Factbook of 2025."}
C070: {document: walt, actor: [CHN], kind: figure, bears_on: [demography],
  text: "China's median age is just over 40.", note: "Confirmed: 40.8 in the CIA World Factbook of 2025."}
C071: {document: walt, actor: [IND, IDN, PHL], kind: figure, bears_on: [median_age],
  text: "Indians, Indonesians and Filipinos are far younger, most of them not yet 30.",
  note: "The inputs are of 2026; the UN has 29.8 for Indonesia in 2023."}
C072: {document: walt, actor: [JPN, KOR, TWN, CHN], kind: mechanism, bears_on: [demography, burden, working_age_change, median_age],
  text: "A greying, dwindling people can spare fewer workers for the barracks, so rearming gets dearer."}
C073: {document: walt, actor: [allies], kind: mechanism, bears_on: [burden, defence_effort],
  text: "Even under a shared danger each state would rather see another pay and take the risks."}
C074: {document: walt, actor: [USA], kind: mechanism, bears_on: [burden, administration],
  text: "Firm leadership and patient diplomacy cure that temptation, but both may be lacking."}
C075: {document: walt, actor: [USA], kind: claim, bears_on: [administration, trust],
  text: "Hardliners on China sit high in the administration, and both parties back them on it."}
C076: {document: walt, actor: [USA], kind: claim, bears_on: [administration, credibility_shock],
  text: "American tycoons with money in China want no showdown."}
C077: {document: walt, actor: [USA, TWN], kind: claim, bears_on: [guarantee, hub_trust, taiwan_strait],
  text: "Whether Taiwan is worth defending is something the president has questioned."}
C078: {document: walt, actor: [TWN, USA], kind: figure, bears_on: [trust, market],
  text: "Taiwan's leading chipmaker was leaned on early to put about 100 billion dollars into American plants."}
C079: {document: walt, actor: [USA, CHN], kind: mechanism, bears_on: [credibility_shock, trust, hub_trust],
  text: "A deal between the two leaders might sell out partners, and nobody can read the president's mind."}
C080: {document: walt, actor: [USA], kind: mechanism, bears_on: [tariff, market, posture],
  text: "Taxing friends' goods works against the goal of containing China."}
C081: {document: walt, actor: [USA], kind: institution, bears_on: [market, cptpp, ipef, administration],
  text: "Having walked out of the Trans-Pacific trade deal, America has had no economic plan for Asia under either party."}
C082: {document: walt, actor: [KOR, JPN], kind: claim, bears_on: [tariff, hub_tariff, export_share_hub],
  text: "Duties on vehicles and components fall hardest on the Korean and Japanese makers."}
C083: {document: walt, actor: [CHN, JPN, KOR], kind: mechanism, bears_on: [inducement, coercion, trade],
  text: "China's foreign minister at once wooed his two eastern neighbours with the promise of business."}
C084: {document: walt, actor: [USA], kind: mechanism, bears_on: [trust, administration],
  text: "Partners have cause to worry when loyalists replace experts and nothing checks the president."}
C085: {document: walt, actor: [USA, allies], kind: mechanism, bears_on: [affinity, regime],
  text: "Being democracies together has lately bound the partners; an autocratic America would lose that bond."}
C086: {document: walt, actor: [KOR, TWN, PHL], kind: claim, bears_on: [affinity, regime],
  text: "Values were not the foundation: three of the partners lived under strongmen for decades."}
C087: {document: walt, actor: [allies, USA], kind: prediction, bears_on: [posture, trust],
  text: "Walt still bets that the alliances last, though less firmly than he used to."}

# The Economist
C088: {document: economist, speaker: Kishida, actor: [JPN], kind: claim, bears_on: [credibility_shock, deterrence, trust],
  text: "Kishida fears that a Russian success in Ukraine would encourage imitators in Asia."}
C089: {document: economist, actor: [USA, JPN, KOR, AUS, PHL, THA], kind: institution, bears_on: [support, usa_jpn, usa_kor, anzus_aus, usa_phl, usa_tha],
  text: "Where Europe has one pact, America holds five Asian allies by a bilateral bond each."}
C090: {document: economist, actor: [USA, JPN, KOR, PHL], kind: institution, bears_on: [camp_david, usa_jpn_phl, ties],
  text: "Washington and Tokyo meet at high level in threes, once with Seoul and once with Manila."}
C091: {document: economist, speaker: AUKUS ministers, actor: [AUS, GBR, USA, JPN], kind: institution, bears_on: [aukus, ties],
  text: "The partners of the 2021 submarine pact said in April 2024 that they might bring Japan into some of the work."}
C092: {document: economist, actor: [USA, JPN, AUS, PHL], kind: institution, bears_on: [squad, ties, south_china_sea],
  text: "A novelty of April 2024: the four navies drilled as one group in waters China claims."}
C093: {document: economist, actor: [USA, JPN, KOR], kind: institution, bears_on: [camp_david, ties, korea],
  text: "Three capitals now see warnings of Pyongyang's missile shots at the same moment."}
C094: {document: economist, actor: [USA, JPN, AUS], kind: institution, bears_on: [usa_aus_jpn, minilateral],
  text: "A joint scheme for air defence with Canberra came out of the Washington summit of April 2024."}
C095: {document: economist, speaker: Kishida, actor: [JPN], kind: claim, bears_on: [deterrence, minilateral, ties],
  text: "To Kishida, many overlapping layers of partnership deter better."}
C096: {document: economist, actor: [USA, JPN, neighbours], kind: claim, bears_on: [formal_pact, affinity, pact],
  text: "The Pacific treaty floated at the start of the 1950s foundered on Japan's wish to rebuild and on fear of a rearmed Japan."}
C097: {document: economist, actor: [asia, CHN, JPN], kind: claim, bears_on: [affinity, threat, challenger_unfavourable],
  text: "For a good part of Asia, China has replaced Japan as the state to be afraid of."}
C098: {document: economist, actor: [JPN], kind: figure, bears_on: [defence_effort],
  text: "In two years, to 2024, Japan's military outlays went up by half.",
  note: "In yen, budgets rose by 47%, from 5.4 to 7.95 trillion. The input is the level of 2025."}
C099: {document: economist, actor: [JPN], kind: figure, bears_on: [defence_effort],
  text: "By 2027 security spending in Tokyo is to make up 2 per cent of GDP, against 1.2 before the build-up.",
  note: "The goal is a spending plan, and counts items such as the coast guard. The input is SIPRI's narrower figure for 2025."}
C100: {document: economist, actor: [JPN], kind: claim, bears_on: [duty_ceiling, defence_effort],
  text: "During Abe's long rule the legal curbs on Japanese arms were eased and outlays raised."}
C101: {document: economist, actor: [allies, partners], kind: mechanism, bears_on: [support, security_guarantee, guarantee],
  text: "Ukraine's fate teaches that a friend without a treaty gets much less than an ally with one."}
C102: {document: economist, actor: [TWN], kind: institution, bears_on: [guarantee, taiwan_strait, taiwan_relations_act, ties],
  text: "The island most likely to be fought over has no promise of rescue and hardly any military contact with its neighbours."}
C103: {document: economist, actor: [USA, TWN], kind: claim, bears_on: [guarantee, security_guarantee, taiwan_relations_act],
  text: "Washington offers the means of self-defence to Taipei but owes it no soldiers."}
C104: {document: economist, speaker: An allied official, actor: [allies], kind: prediction, bears_on: [formal_pact, pact_in_force],
  text: "One allied diplomat rules out a NATO for Asia altogether."}
C105: {document: economist, actor: [JPN, USA], kind: mechanism, bears_on: [duty_ceiling, domestic, usa_jpn],
  text: "Japan's peace clause stands against promising to fight for others, and even its American treaty runs one way."}
C106: {document: economist, actor: [JPN, AUS], kind: claim, bears_on: [aukus],
  text: "Full Japanese entry into AUKUS is not near: the prime ministers on both sides ruled it out."}
C107: {document: economist, actor: [JPN, AUS], kind: mechanism, bears_on: [five_eyes, ties, aukus],
  text: "Canberra doubts that secrets are safe in Tokyo, which is outside the English-speaking intelligence club."}
C108: {document: economist, actor: [JPN, CHN], kind: claim, bears_on: [coercion, export_share_challenger, imports_challenger],
  text: "Commerce makes Japan reluctant to anger China, with which it trades most.",
  note: "True of imports and exports together (IMF 2024); as a market for exports the United States is ahead."}
C109: {document: economist, actor: [THA], kind: claim, bears_on: [usa_tha, posture, hedging],
  text: "Bangkok has a treaty with America yet takes no part in the new groupings."}
C110: {document: economist, actor: [KOR, PHL], kind: mechanism, bears_on: [domestic, government_turnover, government_orientation],
  text: "Seoul and Manila agree with the others for the time being; their next presidents may not."}
C111: {document: economist, actor: [USA, allies], kind: claim, bears_on: [trust, hub_trust, credibility_shock],
  text: "Four years of Trump left Asian partners less sure that America can be counted on."}
C112: {document: economist, actor: [USA], kind: claim, bears_on: [administration, market, trust],
  text: "Biden healed the military side but stayed protectionist, as the quarrel over a Japanese bid for an American steelmaker showed."}
C113: {document: economist, actor: [USA], kind: claim, bears_on: [trust, administration],
  text: "A country so split at home may not keep its promises abroad for decades."}
C114: {document: economist, speaker: Optimists, actor: [USA], kind: prediction, bears_on: [administration, commitment],
  text: "Optimists expect little change in Asia, since Trump's own camp regards China as its main rival."}
C115: {document: economist, speaker: Asian officials, actor: [USA, asia], kind: mechanism, bears_on: [credibility_shock, trust],
  text: "Leaving Ukraine to its fate would be felt on the other side of the globe."}
C116: {document: economist, speaker: Asian officials, actor: [USA], kind: prediction, bears_on: [ties, minilateral, administration],
  text: "The young small-group formats might fade if Trump came back."}
C117: {document: economist, speaker: Australian sceptics, actor: [AUS, USA], kind: prediction, bears_on: [aukus, trust, hub_trust],
  text: "Doubters in Australia expect America to keep its scarce submarines for itself."}
C118: {document: economist, actor: [USA, allies], kind: prediction, bears_on: [burden_demand, burden],
  text: "A second Trump term would bring new calls on partners to raise military budgets."}
C119: {document: economist, actor: [TWN], kind: figure, bears_on: [defence_effort],
  text: "Taiwan's military share of GDP climbed from 1.8 to 2.5 per cent within eight years to 2024; the aim is 3.",
  note: "The government counts special budgets. The input is SIPRI's figure for 2025."}
C120: {document: economist, actor: [USA, TWN], kind: mechanism, bears_on: [crisis, crises, taiwan_strait, security_guarantee],
  text: "Making a show of military help to Taipei, rather than giving it quietly, brings a clash nearer."}
C121: {document: economist, actor: [KOR], kind: claim, bears_on: [trust, hub_trust, korea],
  text: "Of the treaty allies, Seoul has the most to fear from a Trump return.",
  note: "Japan's trust is put lower, because fewer Japanese tell polls that the US would defend them."}
C122: {document: economist, actor: [KOR, USA, PRK], kind: claim, bears_on: [credibility_shock, troop_change, korea],
  text: "Big drills were called off once before, as a favour to Pyongyang while summits lasted."}
C123: {document: economist, actor: [KOR, USA], kind: figure, bears_on: [hub_troops],
  text: "America keeps 28,500 soldiers in South Korea.",
  note: "That is the official level; the Pentagon's count of active-duty personnel for 2024 is 24,515."}
C124: {document: economist, actor: [KOR], kind: mechanism, bears_on: [nuclear, troop_change, nuclear_latency],
  text: "A drawdown of those forces might lead Korea to build a bomb."}
C125: {document: economist, actor: [KOR], kind: figure, bears_on: [nuclear_support, nuclear],
  text: "More than 70 per cent of South Koreans favour a national nuclear weapon.",
  note: "The input agrees."}
C126: {document: economist, actor: [USA], kind: claim, bears_on: [credibility_shock, commitment],
  text: "Europe is likelier than Asia to be left by America."}
C127: {document: economist, actor: [nato], kind: figure, bears_on: [context],
  text: "An Atlantic pact minus America would still count 31 states, France and Britain with their own warheads."}
C128: {document: economist, actor: [nato, RUS], kind: figure, bears_on: [context],
  text: "Those states' joint output is some ten times what Russia produces."}
C129: {document: economist, actor: [allies, CHN], kind: figure, bears_on: [capability, gdp],
  text: "America's allies in Asia muster only about one half of Chinese output.",
  note: "Confirmed: 48% for the five treaty allies together."}
C130: {document: economist, actor: [allies, CHN], kind: prediction, bears_on: [capability, support, deterrence],
  text: "Samuels of MIT: left to themselves the allies are no match for Chinese strength."}
C131: {document: economist, actor: [CHN, PRK, allies], kind: claim, bears_on: [nuclear, threat],
  text: "They would stand without a nuclear shield before two neighbours that have the bomb."}

# The unsigned essay
C132: {document: doc004, actor: [USA, AUS, JPN, KOR, NZL, PHL, THA, TWN, SGP], kind: institution,
  bears_on: [support, usa_jpn, usa_kor, usa_phl, usa_tha, anzus_aus, anzus_nzl, anzus_aus_nzl, usa_twn],
  text: "In the first Cold War years America took on seven partners by treaty; with Singapore it works closely without one."}
C133: {document: doc004, speaker: US critics, actor: [USA], kind: claim, bears_on: [burden, burden_demand],
  text: "Plenty of people in the American capital think the allies live off them."}
C134: {document: doc004, actor: [USA, KOR, TWN], kind: mechanism, bears_on: [autonomy, nuclear, entrapment, usa_kor, usa_twn],
  text: "After Cha: one-to-one treaties were leashes as well as shields, against reckless wars and against the bomb."}
C135: {document: doc004, actor: [USA, TWN, KOR], kind: mechanism, bears_on: [autonomy, entrapment, security_guarantee, usa_kor, usa_twn],
  text: "At any hint that Chiang or Rhee would march, America warned that help would stop."}
C136: {document: doc004, actor: [USA], kind: mechanism, bears_on: [autonomy, pact],
  text: "Big states get their way more easily one at a time, which is why weak ones like company at the table."}
C137: {document: doc004, actor: [CHN, asean], kind: claim, bears_on: [autonomy, south_china_sea, asean],
  text: "Beijing is blamed for the same habit when rules for the South China Sea are discussed."}
C138: {document: doc004, actor: [USA, KOR, JPN], kind: claim, bears_on: [hub_troops, support],
  text: "The treaties gave America a lasting place for its forces in Japan and Korea."}
C139: {document: doc004, actor: [allies, USA], kind: claim, bears_on: [burden],
  text: "Host states pay part of the bill under special accords."}
C140: {document: doc004, actor: [JPN], kind: mechanism, bears_on: [affinity, ties],
  text: "Sheltered by America alone, Japan never had to make peace with its neighbourhood as Germany did."}
C141: {document: doc004, actor: [USA, JPN, KOR, TWN], kind: mechanism, bears_on: [market, trade, export_share_hub],
  text: "Free entry to American buyers made three economies boom and tied them to the United States."}
C142: {document: doc004, actor: [USA, KOR, TWN], kind: claim, bears_on: [regime, affinity],
  text: "Washington helped Seoul and Taipei on the way from dictatorship to free elections late in the century."}
C143: {document: doc004, actor: [TWN, JPN, KOR], kind: figure, bears_on: [regime],
  text: "The EIU's democracy index puts Taiwan 10th, Japan 16th and South Korea 22nd.",
  note: "The ranks are of 2023; in 2024 they were 12th, 16th and 32nd. The inputs are V-Dem's, which puts Japan above Taiwan."}
C144: {document: doc004, actor: [USA], kind: figure, bears_on: [regime, affinity],
  text: "The EIU's democracy index puts the US 28th.",
  note: "The rank is of 2024. The input is V-Dem's, which puts the US above all three partners."}
C145: {document: doc004, actor: [TWN, USA], kind: institution, bears_on: [taiwan_relations_act, guarantee, usa_twn],
  text: "When Washington recognised Beijing in 1979 it kept a link to Taipei by statute, weapons included."}
C146: {document: doc004, speaker: Washington, actor: [USA, TWN, CHN], kind: mechanism, bears_on: [deterrence, security_guarantee, taiwan_strait],
  text: "Leaving both sides guessing what America would do is meant to keep the Strait quiet."}
C147: {document: doc004, actor: [asean, CHN, JPN, KOR], kind: institution, bears_on: [east_asia_summit, asean_plus_three, chiang_mai, rcep, asean],
  text: "From the financial crash of the late 1990s came Asian summits, a currency safety net and later a vast trade accord."}
C148: {document: doc004, actor: [CHN], kind: institution, bears_on: [aiib, cica, inducement],
  text: "China founded a development bank and pushes a security conference of its own."}
C149: {document: doc004, speaker: Beijing, actor: [CHN, USA], kind: claim, bears_on: [coercion],
  text: "Beijing mocks America's treaties as leftovers of another age."}
C150: {document: doc004, actor: [USA, JPN, KOR, PHL, AUS, IND], kind: institution, bears_on: [camp_david, usa_jpn_phl, usa_aus_jpn, quad, ties],
  text: "Several triangles and one square now join America's partners to one another."}
C151: {document: doc004, actor: [allies, CHN], kind: claim, bears_on: [export_share_challenger, export_share_hub, trade],
  text: "Economically the partners lean on China more than on their protector.",
  note: "Holds for imports and exports together; as an export market the United States was ahead in 2024 for Japan, Thailand and the Philippines (IMF)."}
C152: {document: doc004, actor: [JPN, AUS], kind: claim, bears_on: [defence_effort, aukus],
  text: "Tokyo and Canberra have pledged bigger military budgets."}
C153: {document: doc004, actor: [USA], kind: claim, bears_on: [cptpp, rcep, market],
  text: "Staying out of both great Asian trade accords weakens America's hand."}
C154: {document: doc004, actor: [allies, USA], kind: claim, bears_on: [trust, hub_trust, support],
  text: "As faith in America ebbs, so does what the alliances are worth."}
C155: {document: doc004, actor: [asia, USA], kind: claim, bears_on: [support, ties, asean],
  text: "No Asian club matches the American alliances; the clubs are a muddle."}
